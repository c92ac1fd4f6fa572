import { button, create } from '../common/dom';
import type { Column, Correction, Problem, Table } from './dropbackend';

/** An option in a message, such as `--column vehicles.kg='Max load:lb'`: its field and its value. */
const OPTION = /--column (?:\w+\.)?([\w-]+)=(?:'([^']*)'|([^\s;,]*))/g;

export function menu(label: string, chosen: string, all: string[], choose: (value: string) => void): HTMLElement {
  const options = [...new Set([...all, chosen])]
    .map((value) => create('option', { value, selected: value === chosen }, value || 'none'));
  const select = create('select', { 'aria-label': label, change: () => choose(select.value) }, ...options);
  return select;
}

/** The mapping of a table above its first rows, with a menu for each choice. */
export function showMapping(table: Table, correct: (correction: Correction) => void): HTMLElement {
  const { name, file, sheet, columns, rows } = table;
  const choose = (column: string | null, value: string): void => correct({ table: name, column, value });
  const sheets = sheet === null ? [] : [menu(`Sheet of ${name}`, sheet.word, sheet.others, (one) => choose(null, one))];
  const heads = columns.map((column) => headOf(column, table.fields, (words) => choose(column.title, words.join(':'))));
  const body = rows.map((cells) => create('tr', {}, ...cells.map((cell) => create('td', { title: cell }, cell))));
  const grid = create('table', {}, create('thead', {}, create('tr', {}, ...heads)), create('tbody', {}, ...body));
  return create(
    'section', { class: 'mapping', 'aria-label': `Mapping of ${name}` },
    create('h3', {}, `${file}: ${name} `, ...sheets),
    create('div', {}, grid));
}

/** A button for each option that a problem names as a remedy, so that the page can do all that the terminal advises. */
export function remediesOf(
  { file, text }: Pick<Problem, 'file' | 'text'>, tables: Table[], correct: (one: Correction) => void): HTMLElement[] {
  const columns = tables.filter((table) => table.file === file)
    .flatMap(({ name, columns }) => columns.map((column) => ({ ...column, table: name })));
  return [...text.matchAll(OPTION)].flatMap(([, field, quoted, plain]) => {
    const said = quoted ?? plain;
    const column = columns.find((one) => said === '' ? one.field === field : `${said}:`.startsWith(`${one.title}:`));
    if (column === undefined) {
      return [];
    }

    const { table, title } = column;
    const value = said === '' ? 'ignore' : field + said.slice(title.length);
    return [button(`${title}: ${value}`, () => correct({ table, column: title, value }))];
  });
}

function headOf(column: Column, fields: string[], choose: (words: string[]) => void): HTMLElement {
  const { title, field, notation, assumptions } = column;
  const words = notation.map(({ word }) => word);
  const menus = notation.flatMap(({ word, others }) => others.length === 0 ? [] : menu(
    `Reading of ${title}`, word, [word, ...others],
    (other) => choose([field, ...words.map((one) => one === word ? other : one)])));
  const typed = create('input', {
    type: 'text', value: words.join(':'), placeholder: 'unit or rule', 'aria-label': `Unit of ${title}`,
    change: () => choose([field, typed.value.trim()].filter(Boolean)),
  });
  return create(
    'th', { class: assumptions.length > 0 && 'assumed' }, create('b', {}, title),
    menu(`Field of ${title}`, field, fields, (other) => choose([other])),
    ...(menus.length > 0 || field === 'ignore' ? menus : [typed]),
    ...assumptions.map((sentence) => create('small', {}, `Assumed: ${sentence}`)));
}
