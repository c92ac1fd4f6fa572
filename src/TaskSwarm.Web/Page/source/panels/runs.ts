import type { RunEntry } from '../run/backend';
import { button, create } from '../common/dom';
import { messagesOf } from '../run/loader';
import type { Change, Panel, Session } from '../run/session';

const MOST_ROWS = 200;

/** The stored runs: opens another one, or one beside the first. */
export class RunsPanel implements Panel {
  readonly element: HTMLElement;
  private readonly search = create('input', {
    type: 'search', placeholder: 'Name, kind, strategy, id…', 'aria-label': 'Search runs', autofocus: true,
  });
  private readonly rows = create('tbody');
  private readonly note = create('p', { class: 'empty' });
  private entries: RunEntry[] = [];
  private askedAt = -Infinity;

  constructor(private readonly session: Session) {
    const titles = ['run', 'scenario', 'kind', 'strategy', 'seed', 'state', 'started', ''];
    const head = create('tr', {}, ...titles.map((title) => create('th', { scope: 'col' }, title)));
    this.element = create(
      'section', { class: 'runs', 'aria-label': 'Runs' }, this.search,
      create('div', { class: 'runs-table' }, create('table', {}, create('thead', {}, head), this.rows), this.note));
    this.search.addEventListener('input', () => this.show());
  }

  update(changes: ReadonlySet<Change>): void {
    // The list is read when the dialog opens: then everything has changed at once.
    if (changes.has('layout') && performance.now() > this.askedAt + 1000) {
      this.askedAt = performance.now();
      this.session.backend.runs().then(
        (entries) => {
          this.entries = entries;
          this.show();
        },
        (error: unknown) => (this.note.textContent = messagesOf(error).join(' ')));
    } else if (changes.has('runs')) {
      this.show();
    }
  }

  private show(): void {
    const words = this.search.value.toLowerCase().split(/\s+/);
    const found = this.entries.filter((run) => {
      const text = [run.id, run.name, run.kind, run.strategy, run.state, `seed ${run.seed}`].join(' ').toLowerCase();
      return words.every((word) => text.includes(word));
    });
    this.rows.replaceChildren(...found.slice(0, MOST_ROWS).map((run) => this.makeRow(run)));
    const left = found.length - MOST_ROWS;
    this.note.textContent = left > 0 ? `${left} older runs are left out: search for them.`
      : found.length === 0 ? 'No stored run is like that.' : '';
  }

  private makeRow(run: RunEntry): HTMLElement {
    const shown = this.session.runs.map(({ header }) => header.run.id);
    const open = (ids: string[]) => {
      this.session.open(ids);
      this.element.closest('dialog')?.close();
    };
    const first = shown[0];
    const actions = create('td', { class: 'actions' }, button('Open', () => open([run.id]), {
      'aria-label': `Open ${run.id}`, disabled: shown.length === 1 && first === run.id,
    }));
    if (first !== undefined) {
      actions.append(button('Beside', () => open([first, run.id]), {
        'aria-label': `Open ${run.id} beside ${first}`, disabled: shown.includes(run.id),
        title: `Show it beside ${first}`,
      }));
    }

    return create(
      'tr', { 'aria-current': shown.includes(run.id) ? 'true' : null },
      create('th', { scope: 'row' }, run.id), create('td', {}, run.name), create('td', {}, run.kind),
      create('td', {}, run.strategy), create('td', {}, run.seed), create('td', { class: run.state }, run.state),
      create('td', {}, formatDate(run.started)), actions);
  }
}

/** The start of a run in real time: `today 09:41`, `3 Mar 09:41`. */
export function formatDate(started: string): string {
  const date = new Date(started);
  const isToday = date.toDateString() === new Date().toDateString();
  const time = date.toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit' });
  return isToday ? `today ${time}` : `${date.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' })} ${time}`;
}
