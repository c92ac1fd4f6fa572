import {
  DataTexture, LinearFilter, Mesh, PlaneGeometry, RedFormat, ShaderMaterial, type Scene, type Texture,
} from 'three';
import { parseColour } from '../batches';
import { lastUpTo, type Playback } from '../../run/playback';
import { colour } from '../../common/theme';

/** How many agents are where, for runs with more agents than the screen can show. */
export class Density {
  private readonly mesh: Mesh<PlaneGeometry, ShaderMaterial>;
  private readonly frames: [DataTexture, DataTexture];
  private shown = -1;

  constructor(private readonly run: Playback, scene: Scene) {
    const { width, height } = run.header.density!;
    const make = () => {
      const texture = new DataTexture(new Uint8Array(width * height), width, height, RedFormat);
      texture.minFilter = texture.magFilter = LinearFilter;
      texture.unpackAlignment = 1;
      return texture;
    };
    this.frames = [make(), make()];
    const [w, h] = run.size;
    this.mesh = new Mesh(new PlaneGeometry(w, h), new ShaderMaterial({
      uniforms: {
        first: { value: this.frames[0] as Texture }, second: { value: this.frames[1] as Texture }, part: { value: 0 },
        tint: { value: [0, 0, 0] }, strong: { value: [0, 0, 0] },
      },
      vertexShader: `varying vec2 at;
        void main() { at = uv; gl_Position = projectionMatrix * modelViewMatrix * vec4(position, 1.0); }`,
      fragmentShader: `uniform sampler2D first; uniform sampler2D second; uniform float part;
        uniform vec3 tint; uniform vec3 strong; varying vec2 at;
        void main() {
          float many = sqrt(mix(texture2D(first, at).r, texture2D(second, at).r, part));
          gl_FragColor = vec4(mix(tint, strong, smoothstep(0.4, 1.0, many)), min(1.0, 1.2 * many));
        }`,
      transparent: true,
      depthTest: false,
      depthWrite: false,
    }));
    this.mesh.renderOrder = 0.5;
    scene.add(this.mesh);
  }

  update(time: number): void {
    const times = this.run.column<Uint32Array>('density.time');
    const { width, height } = this.run.header.density!;
    const tick = time / this.run.header.tick;
    const frame = Math.max(lastUpTo(times, 0, times.length, tick), 0);
    const next = Math.min(frame + 1, times.length - 1);
    if (frame !== this.shown && times.length > 0) {
      this.shown = frame;
      const cells = this.run.column<Uint8Array>('density.cells');
      [frame, next].forEach((index, slot) => {
        const texture = this.frames[slot as 0 | 1];
        (texture.image.data as Uint8Array).set(cells.subarray(index * width * height, (index + 1) * width * height));
        texture.needsUpdate = true;
      });
    }

    const { uniforms } = this.mesh.material;
    const span = times[next]! - times[frame]!;
    uniforms['part']!.value = span > 0 ? Math.min(Math.max((tick - times[frame]!) / span, 0), 1) : 0;
    uniforms['tint']!.value = parseColour(colour('--accent'));
    uniforms['strong']!.value = parseColour(colour('--orange'));
  }

  dispose(): void {
    this.frames.forEach((texture) => texture.dispose());
    this.mesh.geometry.dispose();
    this.mesh.material.dispose();
  }
}
