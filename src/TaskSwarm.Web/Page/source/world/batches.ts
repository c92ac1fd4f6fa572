import {
  BufferAttribute, BufferGeometry, CanvasTexture, CustomBlending, DoubleSide, DynamicDrawUsage, GLSL3, LinearFilter,
  Matrix4, Mesh, NoColorSpace, OneFactor, OneMinusSrcAlphaFactor, Points, ShaderMaterial, Sphere, Vector2,
  type IUniform, type Texture,
} from 'three';
import { GLYPH_GRID } from './glyphs';

/*
 * Three kinds of things make up the picture, each drawn in one call: sprites, strokes and names. All have sizes in
 * pixels of the screen. Instances would need less memory, but are ten times slower without a graphics card.
 */

/**
 * What all shaders share: the way from the world to the clip space, half the size of the pane in device pixels, device
 * pixels per pixel, background colour.
 */
export interface Surface extends Record<string, IUniform> {
  matrix: { value: Matrix4 };
  extent: { value: Vector2 };
  pixel: { value: number };
  paper: { value: number[] };
}

/** Colours are sRGB from 0 to 1, as CSS has them. */
export type Rgb = readonly [number, number, number];

export function parseColour(text: string): Rgb {
  const numbers = text.match(/[\d.]+/g)!.slice(0, 3).map(Number) as [number, number, number];
  return text.startsWith('color') ? numbers : [numbers[0] / 255, numbers[1] / 255, numbers[2] / 255];
}

function material(surface: Surface, uniforms: Record<string, IUniform>, vertex: string, fragment: string) {
  return new ShaderMaterial({
    glslVersion: GLSL3,
    uniforms: { ...surface, ...uniforms },
    vertexShader: `uniform mat4 matrix; uniform vec2 extent; uniform float pixel; ${vertex}`,
    fragmentShader: `out vec4 result; ${fragment}`,
    depthTest: false,
    depthWrite: false,
    transparent: true,
    side: DoubleSide,
    // Colours come multiplied by their opacity.
    blending: CustomBlending,
    blendSrc: OneFactor,
    blendDst: OneMinusSrcAlphaFactor,
  });
}

/** Columns of vertices that grow when needed; only what is used is sent to the graphics card. */
class Buffers {
  readonly geometry = new BufferGeometry();
  capacity = 0;

  constructor(
    private readonly layout: Record<string, [size: number, isColour: boolean]>, private readonly perItem: number) {
    // Otherwise three.js computes one from all places to sort by depth, which the order of drawing decides here.
    this.geometry.boundingSphere = new Sphere();
  }

  array(name: string): Float32Array | Uint8Array {
    return (this.geometry.getAttribute(name) as BufferAttribute).array as Float32Array | Uint8Array;
  }

  reserve(count: number): void {
    if (count <= this.capacity) {
      return;
    }

    const previous = this.capacity === 0 ? null : this.geometry.attributes;
    this.geometry.dispose();
    this.capacity = Math.ceil(count * 1.5) + 64;
    const vertices = this.capacity * this.perItem;
    for (const [name, [size, isColour]] of Object.entries(this.layout)) {
      const data = isColour ? new Uint8Array(vertices * size) : new Float32Array(vertices * size);
      if (previous !== null) {
        data.set((previous[name] as BufferAttribute).array);
      }

      const attribute = new BufferAttribute(data, size, isColour);
      attribute.setUsage(DynamicDrawUsage);
      this.geometry.setAttribute(name, attribute);
    }

    if (this.perItem === 4) {
      const index = new Uint32Array(this.capacity * 6);
      for (let item = 0; item < this.capacity; item++) {
        index.set([4 * item, 4 * item + 1, 4 * item + 2, 4 * item + 2, 4 * item + 1, 4 * item + 3], 6 * item);
      }

      this.geometry.setIndex(new BufferAttribute(index, 1));
    }
  }

  send(count: number): void {
    this.geometry.setDrawRange(0, this.perItem === 4 ? 6 * count : count);
    for (const [name, [size]] of Object.entries(this.layout)) {
      const attribute = this.geometry.getAttribute(name) as BufferAttribute | undefined;
      if (attribute !== undefined && count > 0) {
        attribute.clearUpdateRanges();
        attribute.addUpdateRange(0, count * this.perItem * size);
        attribute.needsUpdate = true;
      }
    }
  }
}

/** Signs of `glyphs.ts` at points of the world. */
export class Sprites {
  readonly object: Points;
  count = 0;
  private readonly buffers = new Buffers(
    { position: [3, false], direction: [3, false], look: [4, false], tint: [4, true] }, 1);

  /** @param depth distance at which sprites have their size, to make nearer ones larger; 0: all the same */
  constructor(surface: Surface, glyphs: { value: Texture }, depth: { value: number }) {
    this.buffers.reserve(64);
    this.object = new Points(this.buffers.geometry, material(surface, { glyphs, depth }, `
      in vec3 direction; in vec4 look; in vec4 tint;
      uniform float depth;
      out vec2 turn; out vec2 cell; out vec4 colour; out float pixels;
      void main() {
        vec4 here = matrix * vec4(position, 1.0);
        turn = vec2(0.0, 1.0);
        float reach = length(direction);
        if (reach > 0.0) {
          // The nose points to where the agent will be on the screen, whatever the camera.
          float step = (depth > 0.0 ? 0.01 * here.w : 1.0) / reach;
          vec4 there = here + step * (matrix * vec4(direction, 0.0));
          vec2 way = (there.xy / there.w - here.xy / here.w) * extent;
          turn = length(way) > 1e-5 ? normalize(way) : turn;
        }

        float size = look.y * pixel * (depth > 0.0 ? clamp(depth / here.w, 0.5, 2.0) : 1.0);
        here.xy += here.w * look.zw * pixel / extent;
        gl_Position = here;
        gl_PointSize = pixels = size;
        cell = look.x < 0.0 ? vec2(-1.0) : vec2(mod(look.x, ${GLYPH_GRID}.0), floor(look.x / ${GLYPH_GRID}.0));
        colour = tint;
      }`, `
      uniform sampler2D glyphs; uniform vec3 paper;
      in vec2 turn; in vec2 cell; in vec4 colour; in float pixels;
      void main() {
        vec2 at = vec2(gl_PointCoord.x - 0.5, 0.5 - gl_PointCoord.y);
        vec2 turned = vec2(at.x * turn.y - at.y * turn.x, -dot(at, turn));
        if (cell.x < 0.0) {
          // A plain triangle, without a texture: twice as fast where there are thousands.
          float outside = max(0.928 * abs(turned.x) - 0.371 * (turned.y + 0.42), turned.y - 0.36);
          result = colour.a * clamp(0.5 - outside * pixels, 0.0, 1.0) * vec4(colour.rgb, 1.0);
          return;
        }

        if (max(abs(turned.x), abs(turned.y)) > 0.49) discard;
        vec4 sign = texture(glyphs, (cell + turned + 0.5) / ${GLYPH_GRID}.0);
        result = colour.a * vec4(sign.r * colour.rgb + sign.g * paper, sign.r + sign.g);
      }`));
    this.object.frustumCulled = false;
  }

  clear(): void {
    this.count = 0;
  }

  /** `offset` is in pixels, up and to the right. */
  add(
    x: number, y: number, z: number, glyph: number, size: number, tint: Rgb, opacity = 1,
    offsetX = 0, offsetY = 0, directions?: Float32Array, at = 0): void {
    const index = this.count++;
    this.buffers.reserve(this.count);
    const position = this.buffers.array('position');
    const direction = this.buffers.array('direction');
    const look = this.buffers.array('look');
    const colour = this.buffers.array('tint');
    position[3 * index] = x;
    position[3 * index + 1] = y;
    position[3 * index + 2] = z;
    direction[3 * index] = directions?.[at] ?? 0;
    direction[3 * index + 1] = directions?.[at + 1] ?? 0;
    direction[3 * index + 2] = directions?.[at + 2] ?? 0;
    look[4 * index] = glyph;
    look[4 * index + 1] = size;
    look[4 * index + 2] = offsetX;
    look[4 * index + 3] = offsetY;
    colour[4 * index] = tint[0] * 255;
    colour[4 * index + 1] = tint[1] * 255;
    colour[4 * index + 2] = tint[2] * 255;
    colour[4 * index + 3] = opacity * 255;
  }

  send(): void {
    this.buffers.send(this.count);
  }
}

/** Lines with a width in pixels, smooth edges, and an opacity at each end. */
export class Strokes {
  readonly object: Mesh;
  count = 0;
  private readonly buffers = new Buffers(
    { position: [3, false], to: [3, false], tint: [4, true], look: [4, false] }, 4);

  constructor(surface: Surface) {
    this.buffers.reserve(64);
    this.object = new Mesh(this.buffers.geometry, material(surface, {}, `
      in vec3 to; in vec4 tint; in vec4 look;
      out vec4 colour; out vec3 line;
      void main() {
        vec4 a = matrix * vec4(position, 1.0);
        vec4 b = matrix * vec4(to, 1.0);
        const float near = 0.001;
        if (a.w < near && b.w < near) {
          gl_Position = vec4(2.0, 2.0, 2.0, 1.0);
          return;
        }

        if (a.w < near) a = mix(a, b, (near - a.w) / (b.w - a.w));
        if (b.w < near) b = mix(b, a, (near - b.w) / (a.w - b.w));
        vec2 way = (b.xy / b.w - a.xy / a.w) * extent;
        float span = length(way);
        vec2 along = span > 1e-4 ? way / span : vec2(1.0, 0.0);
        bool isEnd = (gl_VertexID & 2) != 0;
        float side = (gl_VertexID & 1) != 0 ? 1.0 : -1.0;
        float reach = 0.5 * look.z * pixel + 1.0;
        vec4 here = isEnd ? b : a;
        here.xy += here.w * (side * reach * vec2(-along.y, along.x)) / extent;
        gl_Position = here;
        colour = vec4(tint.rgb, isEnd ? look.y : look.x);
        line = vec3(side * reach, 0.5 * look.z * pixel, look.w > 0.0 ? (isEnd ? span : 0.0) / (look.w * pixel) : 0.0);
      }`, `
      in vec4 colour; in vec3 line;
      void main() {
        float cover = clamp(line.y + 0.5 - abs(line.x), 0.0, 1.0) * min(1.0, 2.0 * line.y + 0.2);
        if (fract(line.z) > 0.5) discard;
        result = colour.a * cover * vec4(colour.rgb, 1.0);
      }`));
    this.object.frustumCulled = false;
  }

  clear(): void {
    this.count = 0;
  }

  /** @param dash length of a dash and its gap in pixels; 0: none */
  add(
    ax: number, ay: number, az: number, bx: number, by: number, bz: number, tint: Rgb, width: number,
    opacity = 1, opacityEnd = opacity, dash = 0): void {
    const index = this.count++;
    this.buffers.reserve(this.count);
    const from = this.buffers.array('position');
    const to = this.buffers.array('to');
    const colour = this.buffers.array('tint');
    const look = this.buffers.array('look');
    for (let vertex = 4 * index; vertex < 4 * index + 4; vertex++) {
      from[3 * vertex] = ax;
      from[3 * vertex + 1] = ay;
      from[3 * vertex + 2] = az;
      to[3 * vertex] = bx;
      to[3 * vertex + 1] = by;
      to[3 * vertex + 2] = bz;
      colour[4 * vertex] = tint[0] * 255;
      colour[4 * vertex + 1] = tint[1] * 255;
      colour[4 * vertex + 2] = tint[2] * 255;
      look[4 * vertex] = opacity;
      look[4 * vertex + 1] = opacityEnd;
      look[4 * vertex + 2] = width;
      look[4 * vertex + 3] = dash;
    }
  }

  send(): void {
    this.buffers.send(this.count);
  }
}

const TEXT_HEIGHT = 18;
const TEXT_WIDTH = 250;
const TEXT_ROWS = 42;
const TEXT_COLUMNS = 4;
export const TEXT_FONT = '500 11.5px system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif';

/** Names beside agents and tasks, drawn once into a texture and then moved as a whole. */
export class Names {
  readonly object: Mesh;
  private readonly buffers = new Buffers({ position: [3, false], place: [2, false], tint: [4, true] }, 4);
  private readonly canvas = document.createElement('canvas');
  private readonly context = this.canvas.getContext('2d', { willReadFrequently: true })!;
  private readonly slots = new Map<string, number>();
  private readonly widths = new Map<string, number>();
  private readonly texture: CanvasTexture;
  private readonly scale = Math.min(devicePixelRatio, 2);
  private count = 0;

  constructor(surface: Surface) {
    this.canvas.width = TEXT_WIDTH * TEXT_COLUMNS * this.scale;
    this.canvas.height = TEXT_HEIGHT * TEXT_ROWS * this.scale;
    this.texture = new CanvasTexture(this.canvas);
    this.texture.colorSpace = NoColorSpace;
    this.texture.premultiplyAlpha = true;
    this.texture.flipY = false;
    this.texture.generateMipmaps = false;
    this.texture.minFilter = this.texture.magFilter = LinearFilter;
    this.buffers.reserve(64);
    // Positions are pixels from the upper left corner of the pane.
    this.object = new Mesh(this.buffers.geometry, material(surface, { names: { value: this.texture } }, `
      in vec2 place; in vec4 tint;
      out vec2 at; out vec4 colour;
      void main() {
        gl_Position = vec4(position.x * pixel / extent.x - 1.0, 1.0 - position.y * pixel / extent.y, 0.0, 1.0);
        at = place;
        colour = tint;
      }`, `
      uniform sampler2D names; uniform vec3 paper;
      in vec2 at; in vec4 colour;
      void main() {
        vec4 sign = texture(names, at);
        result = colour.a * vec4(sign.r * colour.rgb + sign.g * paper, sign.r + sign.g);
      }`));
    this.object.frustumCulled = false;
  }

  clear(): void {
    this.count = 0;
  }

  /** Width of a name in pixels. */
  measure(text: string): number {
    let width = this.widths.get(text);
    if (width === undefined) {
      this.context.font = TEXT_FONT;
      width = Math.ceil(Math.min(this.context.measureText(text).width + 6, TEXT_WIDTH));
      this.widths.set(text, width);
    }

    return width;
  }

  /** Writes a name whose box starts at a pixel. */
  add(text: string, left: number, top: number, tint: Rgb, opacity = 1): void {
    const width = this.measure(text);
    const slot = this.slot(text);
    const index = this.count++;
    this.buffers.reserve(this.count);
    const position = this.buffers.array('position');
    const place = this.buffers.array('place');
    const colour = this.buffers.array('tint');
    const x = Math.round(left * this.scale) / this.scale;
    const y = Math.round(top * this.scale) / this.scale;
    const column = slot % TEXT_COLUMNS;
    const row = Math.floor(slot / TEXT_COLUMNS);
    for (let corner = 0; corner < 4; corner++) {
      const vertex = 4 * index + corner;
      const right = (corner & 1) * width;
      const down = (corner >> 1) * TEXT_HEIGHT;
      position.set([x + right, y + down, 0], 3 * vertex);
      place[2 * vertex] = (column * TEXT_WIDTH + right) / (TEXT_WIDTH * TEXT_COLUMNS);
      place[2 * vertex + 1] = (row * TEXT_HEIGHT + down) / (TEXT_HEIGHT * TEXT_ROWS);
      colour.set([tint[0] * 255, tint[1] * 255, tint[2] * 255, opacity * 255], 4 * vertex);
    }
  }

  send(): void {
    this.buffers.send(this.count);
  }

  dispose(): void {
    this.buffers.geometry.dispose();
    this.texture.dispose();
  }

  /** The place of a name in the texture; the one that was not used for the longest time makes room. */
  private slot(text: string): number {
    const known = this.slots.get(text);
    if (known !== undefined) {
      this.slots.delete(text);
      this.slots.set(text, known);
      return known;
    }

    let slot = this.slots.size;
    if (slot >= TEXT_ROWS * TEXT_COLUMNS) {
      const [oldest, freed] = this.slots.entries().next().value!;
      this.slots.delete(oldest);
      slot = freed;
    }

    const { context, scale } = this;
    context.setTransform(scale, 0, 0, scale,
      (slot % TEXT_COLUMNS) * TEXT_WIDTH * scale, Math.floor(slot / TEXT_COLUMNS) * TEXT_HEIGHT * scale);
    context.clearRect(0, 0, TEXT_WIDTH, TEXT_HEIGHT);
    context.font = TEXT_FONT;
    context.lineJoin = 'round';
    context.lineWidth = 3.5;
    context.strokeStyle = '#0f0';
    let shown = text;
    while (context.measureText(shown).width > TEXT_WIDTH - 6) {
      shown = `${shown.slice(0, -2)}…`;
    }

    context.strokeText(shown, 3, 13);
    context.fillStyle = '#f00';
    context.fillText(shown, 3, 13);
    this.slots.set(text, slot);
    this.texture.needsUpdate = true;
    return slot;
  }
}

export const NAME_HEIGHT = TEXT_HEIGHT;
