import { ColorManagement, Matrix4, Vector2, WebGLRenderer } from 'three';
import type { Surface } from './batches';

// Colours are used as CSS has them; there is no light to compute.
ColorManagement.enabled = false;

/** Null if the browser cannot draw in three dimensions. */
export function makeRenderer(): WebGLRenderer | null {
  try {
    return new WebGLRenderer({ antialias: false, alpha: false });
  } catch {
    return null;
  }
}

export function makeSurface(): Surface {
  return {
    matrix: { value: new Matrix4() }, extent: { value: new Vector2() }, pixel: { value: 1 },
    paper: { value: [0, 0, 0] },
  };
}
