/** Colours of the styles for canvases, which cannot read variables. Forgotten when the theme changes. */
const known = new Map<string, string>();

/** A colour such as `--ink`, as `rgb(...)`. Call it when drawing, not once: the theme can change. */
export function colour(name: string): string {
  let value = known.get(name);
  if (value === undefined) {
    // Variables are registered as colours in page.css: that makes the browser resolve light-dark().
    value = getComputedStyle(document.documentElement).getPropertyValue(name).trim();
    known.set(name, value);
  }

  return value;
}

/** The colours for things of many kinds, told apart by people with colour vision deficiencies (Okabe and Ito). */
export const SERIES = ['--blue', '--orange', '--green', '--pink', '--sky', '--red', '--yellow'];

/** Calls back when the theme has changed; starts with the theme that the user chose before. */
export function watchTheme(changed: () => void): void {
  const forget = () => {
    known.clear();
    changed();
  };
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', forget);
  new MutationObserver(forget).observe(document.documentElement, { attributeFilter: ['data-theme'] });
  const chosen = stored();
  if (chosen !== null) {
    document.documentElement.dataset['theme'] = chosen;
  }
}

/** Draws in the colours of paper. The caller draws the screen again afterwards. */
export function inLightTheme(draw: () => void): void {
  const { style } = document.documentElement;
  style.colorScheme = 'light';
  known.clear();
  try {
    draw();
  } finally {
    style.colorScheme = '';
    known.clear();
  }
}

export function isDark(): boolean {
  const chosen = document.documentElement.style.colorScheme || document.documentElement.dataset['theme'];
  return chosen === undefined ? matchMedia('(prefers-color-scheme: dark)').matches : chosen === 'dark';
}

export function toggleTheme(): void {
  const next = isDark() ? 'light' : 'dark';
  document.documentElement.dataset['theme'] = next;
  try {
    localStorage.setItem('theme', next);
  } catch {
    // Files from disk may have no storage; the choice then lasts as long as the page.
  }
}

function stored(): string | null {
  try {
    return localStorage.getItem('theme');
  } catch {
    return null;
  }
}
