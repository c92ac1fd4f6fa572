import { create } from '../common/dom';
import type { Problem } from './dropbackend';

/** Height of a line in pixels, as in drop.css. */
const LINE = 20;

/** The text of a scenario, with each problem at its line. */
export class Editor {
  readonly element: HTMLElement;

  private readonly numbers = create('pre', { 'aria-hidden': 'true' });
  private readonly marks = create('div', { class: 'marks' });
  private readonly text = create('textarea', { spellcheck: 'false', wrap: 'off', 'aria-label': 'Scenario' });

  constructor(readonly name: string, content: string, changed: () => void) {
    this.element = create('div', { class: 'editor' }, this.numbers, create('div', {}, this.marks, this.text));
    this.text.value = content;
    this.text.addEventListener('input', () => {
      this.fit();
      changed();
    });
    this.fit();
  }

  get value(): string {
    return this.text.value;
  }

  get content(): Blob {
    return new Blob([this.text.value]);
  }

  show(problems: Problem[]): void {
    const own = problems.filter(({ file, line }) => file === this.name && line > 0);
    const lines = this.text.value.split('\n');
    this.marks.replaceChildren(...[...new Map(own.map(({ line, message }) => [line, message]))].map(([line, said]) => {
      const mark = create('mark', { 'data-line': line }, said);
      mark.style.top = `${(line - 1) * LINE}px`;
      mark.style.textIndent = `${(lines[line - 1]?.length ?? 0) + 3}ch`;
      return mark;
    }));
    if (own[0] !== undefined && document.activeElement !== this.text) {
      this.scrollTo(own[0].line);
    }
  }

  goTo(line: number): void {
    const end = this.text.value.split('\n').slice(0, line).join('\n').length;
    this.text.setSelectionRange(end, end);
    this.text.focus({ preventScroll: true });
    this.scrollTo(line);
  }

  private scrollTo(line: number): void {
    this.element.scrollTop = line * LINE - this.element.clientHeight / 2;
  }

  /** The field is as large as its text, so that numbers and marks scroll with it. */
  private fit(): void {
    const lines = this.text.value.split('\n');
    this.numbers.textContent = lines.map((_, index) => index + 1).join('\n');
    this.text.rows = lines.length + 1;
    this.text.style.minWidth = `${lines.reduce((most, { length }) => Math.max(most, length), 0) + 4}ch`;
  }
}
