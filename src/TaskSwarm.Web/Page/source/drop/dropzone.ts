import { button, create, saveFile } from '../common/dom';
import { addressOf } from '../gallery/startbackend';
import { messagesOf } from '../run/loader';
import { type Correction, Drop, type DropChoice, type Problem, type Reading, type Table } from './dropbackend';
import { Editor } from './editor';
import { menu, remediesOf, showMapping } from './mapping';

/** Milliseconds without a key after which an edited scenario is checked. */
const TYPING = 500;

/** A larger scenario is not shown, in bytes. */
const MOST_EDITED = 1_000_000;

const INVITATION = 'Drop a scenario, tables of orders and vehicles with a map, a mission, or the outcomes of models.';

/** What the browser's history keeps, so that Back from the run finds the files as they were. */
interface Kept {
  id: string;
  maxBytes: number;
  files: string[];
  choice: DropChoice;
  /** That of the scenario in the editor. */
  text: string;
}

/** Takes the user's files, shows how they are read, and runs them. */
export class DropZone {
  private readonly roles = create('div', { class: 'roles' });
  private readonly problems = create('ul', { class: 'problems', 'aria-label': 'Problems', 'aria-live': 'polite' });
  private readonly source = create('div');
  private readonly result = create('div');
  private drop: Drop | null = null;
  private choice: DropChoice = {};
  private editor: Editor | null = null;
  private isEdited = false;
  private timer = 0;
  private work = Promise.resolve();

  constructor(private readonly element: HTMLElement) {
    const picker = create('input', { type: 'file', multiple: true, hidden: true });
    picker.addEventListener('change', () => {
      this.add([...picker.files ?? []]);
      picker.value = '';
    });
    addEventListener('dragover', (event) => event.preventDefault());
    addEventListener('drop', (event) => {
      event.preventDefault();
      this.add([...event.dataTransfer?.files ?? []]);
    });
    element.append(
      create('header', {}, create('h2', {}, 'Your own files')),
      create('div', { class: 'target' }, INVITATION, button('Choose files', () => picker.click()), picker),
      this.roles, this.problems, this.source, this.result);
    if (history.state !== null) {
      this.restore(history.state as Kept);
    }
  }

  private restore({ id, maxBytes, files, choice, text }: Kept): void {
    const contents = files.map((name): [string, Blob] => [name, new Blob(name === choice.main ? [text] : [])]);
    this.drop = new Drop(id, maxBytes, new Map(contents));
    history.replaceState(null, '');
    this.change(choice);
  }

  /** Does one step after the other, and shows what goes wrong. */
  private queue(step: () => Promise<void>): void {
    this.work = this.work.then(async () => {
      this.element.ariaBusy = 'true';
      await step().catch((error: unknown) => {
        this.problems.replaceChildren(...messagesOf(error).map((text) => create('li', {}, text)));
      });
      this.element.ariaBusy = 'false';
    });
  }

  private add(files: File[]): void {
    if (files.length === 0) {
      return;
    }

    this.element.scrollIntoView();
    this.queue(async () => {
      this.drop ??= await Drop.begin();
      for (const file of files) {
        await this.drop.send(file.name, file);
      }

      this.editor = null;
      this.choice = { ...this.choice, main: null, vehicles: null, prices: null };
      await this.read(this.drop);
    });
  }

  private change(change: DropChoice): void {
    this.queue(() => {
      this.choice = { ...this.choice, ...change };
      return this.read(this.drop!);
    });
  }

  private correct(correction: Correction): void {
    this.queue(() => {
      const others = (this.choice.corrections ?? [])
        .filter(({ table, column }) => table !== correction.table || column !== correction.column);
      this.choice.corrections = [...others, correction];
      return this.read(this.drop!);
    });
  }

  private edited(): void {
    this.isEdited = true;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.change({}), TYPING);
  }

  private async sendEdits(drop: Drop): Promise<void> {
    if (this.isEdited && this.editor !== null) {
      this.isEdited = false;
      await drop.send(this.editor.name, this.editor.content);
    }
  }

  private async read(drop: Drop): Promise<void> {
    await this.sendEdits(drop);
    const reading = await drop.read(this.choice);
    const { choice, isScenario, problems, tables, notes } = reading;
    const file = drop.files.get(choice.main);
    this.choice = choice;
    if (this.editor?.name !== choice.main) {
      const isShown = isScenario && file !== undefined && file.size > 0 && file.size <= MOST_EDITED;
      this.editor = isShown ? new Editor(choice.main, await file.text(), () => this.edited()) : null;
      this.source.replaceChildren(this.editor?.element ?? '');
    }

    this.editor?.show(problems);
    this.showRoles([...drop.files.keys()], reading);
    this.problems.replaceChildren(...problems.map((problem) => this.problemLine(problem, tables)));
    const offsets = [...this.result.querySelectorAll('.mapping > div')].map(({ scrollLeft }) => scrollLeft);
    this.result.replaceChildren(
      ...tables.filter(({ columns, sheet }) => columns.length > 0 || sheet !== null)
        .map((table) => showMapping(table, (correction) => this.correct(correction))),
      create('ul', { class: 'notes', 'aria-label': 'Notes' }, ...notes.map((note) => this.noteLine(note, tables))),
      this.footer(drop, reading));
    this.result.querySelectorAll('.mapping > div').forEach((rows, index) => rows.scrollTo(offsets[index] ?? 0, 0));
  }

  private showRoles(names: string[], { choice, isScenario, isTeam, tables }: Reading): void {
    const labelled = (text: string, field: HTMLElement): HTMLElement => create('label', {}, text, field);
    const typed = (name: 'depot' | 'budget', placeholder: string): HTMLElement => {
      const change = (): void => this.change({ [name]: field.value.trim() || null });
      const field = create('input', { type: 'text', value: choice[name] ?? '', placeholder, change });
      return field;
    };
    const depot = typed('depot', 'LAT,LON, unless vehicles have it');
    const prices = menu('Prices', choice.prices ?? '', ['', ...names], (name) => this.change({ prices: name || null }));
    const vehicles = menu('Vehicles', choice.vehicles ?? '', ['', ...names], (name) => this.change({
      vehicles: name || null, main: name === choice.main ? choice.vehicles ?? name : choice.main, corrections: null,
    }));
    const main = menu('File to run', choice.main, names, (name) => this.change({
      main: name, vehicles: name === choice.vehicles ? choice.main : null, prices: null, corrections: null,
    }));
    const isFleet = !isScenario && (tables.some(({ name }) => name === 'orders') || Boolean(choice.vehicles));
    this.roles.replaceChildren(
      labelled('File to run', main), ...(isFleet ? [labelled('Vehicles', vehicles), labelled('Depot', depot)] : []),
      ...(isTeam ? [labelled('Prices', prices), labelled('Budget', typed('budget', 'USD a task'))] : []),
      button('Start again', () => location.reload()));
  }

  private problemLine(problem: Problem, tables: Table[]): HTMLElement {
    const { file, line, text } = problem;
    const { editor } = this;
    const links = editor?.name === file && line > 0 ? [button(`Go to line ${line}`, () => editor.goTo(line))] : [];
    return create('li', {}, `${text} `, ...links, ...remediesOf(problem, tables, (one) => this.correct(one)));
  }

  /** The other readings of a column are in its menus; rows to skip are not. */
  private noteLine(text: string, tables: Table[]): HTMLElement {
    const remedies = text.includes('=skip')
      ? remediesOf({ file: text.split(': ')[0], text }, tables, (one) => this.correct(one)) : [];
    return create('li', { class: text.includes('warning') && 'warning' }, `${text} `, ...remedies);
  }

  private footer(drop: Drop, { command, mapping, problems }: Reading): HTMLElement {
    const { editor } = this;
    const run = (): void => this.queue(async () => {
      await this.sendEdits(drop);
      const id = await drop.run(this.choice);
      const kept: Kept = { ...drop, files: [...drop.files.keys()], choice: this.choice, text: editor?.value ?? '' };
      history.replaceState(kept, '');
      location.assign(addressOf(id));
    });
    return create(
      'footer', {}, create('div', {}, create('small', {}, 'The same run in a terminal:'), create('code', {}, command)),
      ...(editor === null ? [] : [button('Save scenario', () => saveFile(editor.content, editor.name))]),
      ...(mapping === '' ? [] : [button('Save mapping', () => saveFile(new Blob([mapping]), 'mapping.yaml'))]),
      button('Run these files', run, { class: 'primary', disabled: problems.length > 0 }));
  }
}
