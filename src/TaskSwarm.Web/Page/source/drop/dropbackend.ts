/** What the start page asks about dropped files; the types are those of `DropReading.cs`. */

import { ask, askJson, BackendError } from '../run/backend';

/** Gives a column a field with its notation, such as `kg:lb`; without a column it chooses the sheet. */
export interface Correction {
  table: string;
  column: string | null;
  value: string;
}

/** Without a main file, the program guesses it and the vehicles. */
export interface DropChoice {
  main?: string | null;
  vehicles?: string | null;
  depot?: string | null;
  prices?: string | null;
  budget?: string | null;
  corrections?: Correction[] | null;
}

export interface Word {
  word: string;
  others: string[];
}

export interface Column {
  title: string;
  field: string;
  notation: Word[];
  assumptions: string[];
}

export interface Table {
  name: string;
  file: string;
  sheet: Word | null;
  fields: string[];
  columns: Column[];
  rows: string[][];
}

export interface Problem {
  file: string;
  /** From 1; 0 for none. */
  line: number;
  text: string;
  /** The text without its place. */
  message: string;
}

export interface Reading {
  choice: DropChoice & { main: string };
  isScenario: boolean;
  isTeam: boolean;
  tables: Table[];
  problems: Problem[];
  notes: string[];
  mapping: string;
  command: string;
}

/** The files of one drop, of which the program has copies. */
export class Drop {
  constructor(readonly id: string, readonly maxBytes: number, readonly files = new Map<string, Blob>()) {}

  static async begin(): Promise<Drop> {
    const { id, maxBytes } = await askJson<{ id: string; maxBytes: number }>('api/drops', {});
    return new Drop(id, maxBytes);
  }

  /** Adds or replaces a file. One that is too large is not even sent. */
  async send(name: string, content: Blob): Promise<void> {
    const all = [...new Map(this.files).set(name, content).values()];
    if (all.reduce((sum, { size }) => sum + size, 0) > this.maxBytes) {
      throw new BackendError([`${name}: the page takes ${this.maxBytes / 1e6} MB in all; use the command run.`]);
    }

    await content.slice(0, 1).arrayBuffer().catch(() => {
      throw new BackendError([`${name} cannot be read. If it is a folder, drop the files in it.`]);
    });
    await ask(`api/drops/${this.id}/files?name=${encodeURIComponent(name)}`, content);
    this.files.set(name, content);
  }

  read(choice: DropChoice): Promise<Reading> {
    return askJson(`api/drops/${this.id}/reading`, choice);
  }

  /** Starts a run, and gives its id. */
  async run(choice: DropChoice): Promise<string> {
    return (await askJson<{ id: string }>(`api/drops/${this.id}/runs`, choice)).id;
  }
}
