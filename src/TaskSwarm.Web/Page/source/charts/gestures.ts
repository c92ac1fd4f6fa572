import type { TimeScale } from './axis';
import type { Session } from '../run/session';

/** Pixels that a pointer may move during a click. */
const SLACK = 6;

/** What a chart does with the pointer, besides moving and zooming time. */
export interface Gestures {
  /** Its scale of time, with places counted from the left of the element. */
  scale(): TimeScale;
  tap(event: PointerEvent): void;
  /** A mouse moves over it; null when it leaves or drags. */
  hover(event: PointerEvent | null): void;
  /** A mouse drags it down by some pixels. Fingers scroll as the browser lets them. */
  scroll(by: number): void;
}

/** A drag moves time; the wheel and two fingers zoom it; a double click shows all of it. */
export function listenToGestures(element: HTMLElement, session: Session, chart: Gestures): void {
  /** Each pointer that is down: where it is, and the instant that it holds on to. */
  const held = new Map<number, { x: number; y: number; time: number }>();
  let travelled = 0;
  const xOf = (event: MouseEvent) => event.clientX - element.getBoundingClientRect().left;
  element.addEventListener('pointerdown', (event) => {
    if (event.button === 0 && xOf(event) >= chart.scale().left && !(event.target instanceof HTMLButtonElement)) {
      element.setPointerCapture(event.pointerId);
      held.set(event.pointerId, { x: xOf(event), y: event.clientY, time: chart.scale().time(xOf(event)) });
      travelled = held.size > 1 ? Infinity : 0;
    }
  });
  element.addEventListener('pointermove', (event) => {
    const own = held.get(event.pointerId);
    chart.hover(own === undefined ? event : null);
    if (own === undefined) {
      return;
    }

    const [x, y] = [xOf(event), event.clientY];
    travelled += Math.hypot(x - own.x, y - own.y);
    if (event.pointerType === 'mouse') {
      chart.scroll(y - own.y);
    }

    [own.x, own.y] = [x, y];
    const { from, to, left, width } = chart.scale();
    const other = [...held.values()].find((one) => one !== own);
    const pinched = other === undefined ? 0 : (own.time - other.time) / (own.x - other.x);
    const perPixel = pinched > 0 && pinched < Infinity ? pinched : (to - from) / width;
    if (travelled > SLACK) {
      session.zoom(own.time - (x - left) * perPixel, own.time + (left + width - x) * perPixel);
    }
  });
  element.addEventListener('pointerup', (event) => {
    if (held.delete(event.pointerId) && travelled <= SLACK) {
      chart.tap(event);
    }
  });
  element.addEventListener('pointercancel', (event) => held.delete(event.pointerId));
  element.addEventListener('pointerleave', () => chart.hover(null));
  element.addEventListener('dblclick', () => session.resetZoom());
  element.addEventListener('wheel', (event) => {
    const scale = chart.scale();
    const { from, to, left, width } = scale;
    if (xOf(event) < left || (event.shiftKey && event.deltaX === 0)) {
      return;
    }

    event.preventDefault();
    if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      const shift = (event.deltaX / width) * (to - from);
      session.zoom(from + shift, to + shift);
    } else {
      const at = scale.time(xOf(event));
      const factor = Math.exp(Math.min(Math.max(event.deltaY, -100), 100) * 0.003);
      session.zoom(at - (at - from) * factor, at + (to - at) * factor);
    }
  }, { passive: false });
}
