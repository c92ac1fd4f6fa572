import type { TaskState } from './snapshot';

/** What people call the states of tasks. */
export const TASK_WORDS: Record<TaskState, string> = {
  future: 'not announced yet', open: 'waiting', awarded: 'assigned', started: 'in progress', done: 'done',
  lost: 'not done', cancelled: 'cancelled',
};

/** What people call the states of agents, by `Status`. */
export const AGENT_WORDS = ['idle', 'busy', 'down', 'gone'];

const AFTER_CHANGE: Record<string, TaskState> = {
  awarded: 'awarded', started: 'started', completed: 'done', failed: 'lost', expired: 'lost', cancelled: 'cancelled',
};

/** What a task is after a change of one of `header.changeKinds`: waiting, assigned, in progress, done, not done. */
export function stateWord(change: string): string {
  return TASK_WORDS[AFTER_CHANGE[change] ?? 'open'];
}
