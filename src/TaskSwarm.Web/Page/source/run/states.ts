import type { TaskState } from '../world/snapshot';

/** What people call the states of tasks. */
export const TASK_WORDS: Record<TaskState, string> = {
  future: 'not announced yet', open: 'waiting', awarded: 'assigned', started: 'in progress', done: 'done',
  lost: 'not done', cancelled: 'cancelled', dropped: 'dropped',
};

/** What people call the states of agents, by `Status`. */
export const AGENT_WORDS = ['idle', 'busy', 'down', 'gone', 'transferring', 'loading', 'waiting'];

const AFTER_CHANGE: Record<string, TaskState> = {
  awarded: 'awarded', started: 'started', completed: 'done', failed: 'lost', expired: 'lost', cancelled: 'cancelled',
  dropped: 'dropped',
};

/** The state of a task after a change of one of `header.changeKinds`. */
export function stateAfter(change: string): TaskState {
  return AFTER_CHANGE[change] ?? 'open';
}

/** The same in words: waiting, assigned, in progress, done, not done. */
export function stateWord(change: string): string {
  return TASK_WORDS[stateAfter(change)];
}
