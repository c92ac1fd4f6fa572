import type { PanelEntry } from './panels';
import { ALL_CHANGES, type Change } from '../run/session';

/** Screens that have room for one row of tabs only; as in layout.css. */
export const PHONE = '(max-width: 700px)';

/** The places of panels: tabs below and at the side, and dialogs. Tells only visible panels of changes. */
export class Docks {
  private readonly phone = matchMedia(PHONE);
  private readonly withheld = new Set<string>();
  private readonly shown = new Map<HTMLElement, PanelEntry>();

  constructor(private readonly entries: PanelEntry[], actions: HTMLElement, private readonly moved: () => void) {
    this.arrange();
    this.phone.addEventListener('change', () => this.arrange());
    addSplitter('side', moved);
    addSplitter('below', moved);

    for (const entry of entries.filter(({ place }) => place === 'dialog')) {
      actions.prepend(this.addDialog(entry));
    }
  }

  /** Whether all tabs are below the world. */
  get isSingle(): boolean {
    return this.phone.matches;
  }

  /** The tab shown below, for the address. */
  get current(): string | null {
    return this.shown.get(document.getElementById('below')!)?.id ?? null;
  }

  /** Shows a panel by name: its tab, or its dialog. */
  show(id: string): void {
    const entry = this.entries.find((candidate) => candidate.id === id);
    if (entry !== undefined) {
      document.getElementById(`open-${id}`)?.click();
    }
  }

  update(changes: ReadonlySet<Change>): void {
    for (const entry of this.shown.values()) {
      entry.panel.update(changes);
    }
  }

  /** Adds or removes the tab of a panel that only some runs have. */
  offer(id: string, isOffered: boolean): void {
    if (this.withheld.has(id) === isOffered) {
      isOffered ? this.withheld.delete(id) : this.withheld.add(id);
      this.arrange();
    }
  }

  /** Lays the tabs out anew, and keeps those open that were. */
  private arrange(): void {
    const at = (place: string) => this.entries.filter((entry) => entry.place === place && !this.withheld.has(entry.id));
    const [first, ...others] = at('below');
    const open = ['below', 'side'].map((place) => this.shown.get(document.getElementById(place)!));
    this.addTabs('side', this.isSingle ? [] : at('side'), open);
    this.addTabs('below', this.isSingle ? [first!, ...at('side'), ...others] : at('below'), open);
  }

  private addTabs(place: 'side' | 'below', entries: PanelEntry[], open: (PanelEntry | undefined)[]): void {
    const dock = document.getElementById(place)!;
    dock.hidden = document.getElementById(`${place}-size`)!.hidden = entries.length === 0;
    const tabs = document.createElement('div');
    tabs.className = 'tabs';
    tabs.role = 'tablist';
    dock.replaceChildren(tabs);
    this.shown.delete(dock);
    const buttons = entries.map((entry) => {
      const button = makeButton(entry);
      button.role = 'tab';
      button.setAttribute('aria-controls', `panel-${entry.id}`);
      entry.panel.element.id = `panel-${entry.id}`;
      entry.panel.element.role = 'tabpanel';
      entry.panel.element.setAttribute('aria-labelledby', button.id);
      entry.panel.element.classList.add('panel');
      tabs.append(button);
      dock.append(entry.panel.element);
      return button;
    });
    const choose = (index: number) => {
      buttons.forEach((button, other) => {
        button.ariaSelected = String(other === index);
        button.tabIndex = other === index ? 0 : -1;
        entries[other]!.panel.element.hidden = other !== index;
      });
      buttons[index]!.scrollIntoView({ block: 'nearest', inline: 'nearest' });
      this.shown.set(dock, entries[index]!);
      entries[index]!.panel.update(ALL_CHANGES);
      this.moved();
    };
    buttons.forEach((button, index) => button.addEventListener('click', () => choose(index)));
    tabs.addEventListener('keydown', (event) => {
      const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
      if (step !== 0) {
        event.preventDefault();
        event.stopPropagation();
        const next = buttons[(buttons.indexOf(event.target as HTMLButtonElement) + step + buttons.length)
          % buttons.length]!;
        next.click();
        next.focus();
      }
    });
    dock.style.setProperty('--tabs-end', `${buttons.reduce((sum, tab) => sum + tab.offsetWidth + 2, 24)}px`);
    if (entries.length > 0) {
      choose(open.map((entry) => entries.indexOf(entry!)).find((index) => index >= 0) ?? 0);
    }
  }

  private addDialog(entry: PanelEntry): HTMLElement {
    const dialog = makeDialog(entry.title, entry.panel.element);
    dialog.addEventListener('close', () => this.shown.delete(dialog));
    const button = makeButton(entry);
    button.ariaHasPopup = 'dialog';
    button.addEventListener('click', () => {
      dialog.showModal();
      this.shown.set(dialog, entry);
      entry.panel.update(ALL_CHANGES);
    });
    return button;
  }
}

/** A dialog with a title and a button that closes it. */
export function makeDialog(title: string, content: HTMLElement): HTMLDialogElement {
  const dialog = document.createElement('dialog');
  const header = document.createElement('header');
  const heading = document.createElement('h2');
  heading.textContent = title;
  const close = document.createElement('button');
  close.type = 'button';
  close.className = 'icon';
  close.ariaLabel = 'Close';
  close.innerHTML = '<svg><use href="#icon-close"/></svg>';
  close.addEventListener('click', () => dialog.close());
  header.append(heading, close);
  content.classList.add('panel');
  dialog.ariaLabel = title;
  dialog.append(header, content);
  dialog.addEventListener('click', (event) => event.target === dialog && dialog.close());
  document.body.append(dialog);
  return dialog;
}

function makeButton(entry: PanelEntry): HTMLButtonElement {
  const button = document.createElement('button');
  button.type = 'button';
  button.id = `open-${entry.id}`;
  button.textContent = entry.title;
  return button;
}

/** Lets the user change a dock's size by pointer or arrow keys. */
function addSplitter(place: 'side' | 'below', moved: () => void): void {
  const splitter = document.getElementById(`${place}-size`)!;
  const isSide = place === 'side';
  const resize = (size: number) => {
    const limit = (isSide ? innerWidth : innerHeight) * 0.7;
    const next = Math.round(Math.min(Math.max(size, isSide ? 220 : 90), limit));
    document.documentElement.style.setProperty(`--${place}`, `${next}px`);
    splitter.ariaValueNow = String(next);
    moved();
  };
  const size = () => {
    const { width, height } = document.getElementById(place)!.getBoundingClientRect();
    return isSide ? width : height;
  };
  splitter.addEventListener('pointerdown', (event) => {
    splitter.setPointerCapture(event.pointerId);
    event.preventDefault();
  });
  splitter.addEventListener('pointermove', (event) => {
    if (splitter.hasPointerCapture(event.pointerId)) {
      resize(isSide ? innerWidth - event.clientX : innerHeight - event.clientY);
    }
  });
  splitter.addEventListener('keydown', (event) => {
    const step = { ArrowLeft: 20, ArrowUp: 20, ArrowRight: -20, ArrowDown: -20 }[event.key];
    if (step !== undefined) {
      event.preventDefault();
      event.stopPropagation();
      resize(size() + step);
    }
  });
}
