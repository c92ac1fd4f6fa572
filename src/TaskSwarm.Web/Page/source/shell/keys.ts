import { makeDialog } from './docks';
import type { Session } from '../run/session';
import { listedAgents } from '../run/subjects';
import type { TimeBar } from './timebar';
import type { World } from '../world/world';

/** The keys of a video player, and some for the world. */
export class Keys {
  private readonly help: HTMLDialogElement;
  private readonly actions: { keys: string; text: string; on: string[]; act: (event: KeyboardEvent) => void }[];

  constructor(session: Session, bar: TimeBar, world: World) {
    const jump = (seconds: number) => session.seek(session.time + seconds * session.speed);
    this.actions = [
      { keys: 'Space, K', text: 'Play or pause', on: [' ', 'k'], act: () => bar.toggle() },
      { keys: '← →', text: 'Back or on by one second of playing', on: ['ArrowLeft', 'ArrowRight'],
        act: ({ key }) => jump(key === 'ArrowLeft' ? -1 : 1) },
      { keys: 'J L', text: 'Back or on by ten seconds of playing', on: ['j', 'l'],
        act: ({ key }) => jump(key === 'j' ? -10 : 10) },
      { keys: ', .', text: 'Previous or next event, of the selection if there is one', on: [',', '.'],
        act: ({ key }) => void bar.step(key === ',' ? -1 : 1) },
      { keys: '[ ]', text: 'Previous or next fault or loss, likewise', on: ['[', ']'],
        act: ({ key }) => bar.stepMark(key === '[' ? -1 : 1) },
      { keys: 'Home End', text: 'Start or end of the run', on: ['Home', 'End'],
        act: ({ key }) => key === 'End' && session.isLive ? session.follow()
          : session.seek(key === 'Home' ? session.begin : session.end) },
      { keys: '0 – 9', text: 'To a tenth of the run', on: [...'0123456789'],
        act: ({ key }) => session.seek(session.begin + Number(key) / 10 * (session.end - session.begin)) },
      { keys: '< >', text: 'Slower or faster', on: ['<', '>'],
        act: ({ key }) => bar.changeSpeed(key === '<' ? -1 : 1) },
      { keys: 'C', text: 'Follow the agents, or the selected one', on: ['c'], act: () => world.toggleFollow() },
      { keys: 'Z', text: 'Zoom to the selection', on: ['z'], act: () => world.zoomToSelection() },
      { keys: 'W', text: 'Show the whole world', on: ['w'], act: () => world.fit() },
      { keys: '+ −', text: 'Zoom', on: ['+', '=', '-'],
        act: ({ key }) => world.nudge(0, 0, key === '-' ? 0.8 : 1.25) },
      { keys: 'Shift + arrows', text: 'Move the camera', on: [], act: () => {} },
      { keys: 'N P', text: 'Select the next or the previous agent', on: ['n', 'p'], act: ({ key }) => {
        const { selection, runs } = session;
        const agents = runs.length === 0 ? [] : listedAgents(runs[0]);
        const from = selection?.kind === 'agent' && selection.run === 0 ? agents.indexOf(selection.index) : -1;
        const next = key === 'n' ? (from + 1) % agents.length : Math.max(from, 0) - 1;
        if (agents.length > 0) {
          session.select({ run: 0, kind: 'agent', index: agents.at(next)! });
        }
      } },
      { keys: 'Escape', text: 'Select nothing', on: ['Escape'], act: () => session.select(null) },
      { keys: 'F', text: 'Full screen', on: ['f'],
        act: () => void (document.fullscreenElement ? document.exitFullscreen()
          : document.documentElement.requestFullscreen()) },
      { keys: '?', text: 'These keys', on: ['?'], act: () => this.show() },
    ];
    const list = document.createElement('dl');
    list.className = 'keys';
    for (const { keys, text } of this.actions) {
      const [name, meaning] = [document.createElement('dt'), document.createElement('dd')];
      [name.textContent, meaning.textContent] = [keys, text];
      list.append(name, meaning);
    }

    this.help = makeDialog('Keys', list);
    // A button that was clicked keeps the focus, but the space bar is then meant for the player.
    let clicked: Element | null = null;
    document.addEventListener('pointerdown', ({ target }) => (clicked = (target as Element).closest('button')));
    document.addEventListener('keydown', (event) => {
      const isLeftOver = event.key === ' ' && (event.target === clicked || (event.target as Element).role === 'tab');
      clicked = event.key === 'Tab' ? null : clicked;
      if (!event.ctrlKey && !event.metaKey && !event.altKey && !isTaken(event, isLeftOver)) {
        const arrow = event.shiftKey ? ARROWS[event.key] : undefined;
        const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
        const action = this.actions.find(({ on }) => on.includes(key));
        if (arrow !== undefined) {
          world.nudge(arrow[0], arrow[1], 1);
        } else {
          action?.act(event);
        }

        if (arrow !== undefined || action !== undefined) {
          event.preventDefault();
        }
      }
    });
  }

  show(): void {
    this.help.showModal();
  }
}

const ARROWS: Record<string, [number, number]> = {
  ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, 1], ArrowDown: [0, -1],
};

/** Whether the focused element needs the key itself: text fields, lists, and space on a button. */
function isTaken(event: KeyboardEvent, isLeftOver: boolean): boolean {
  const target = event.target as HTMLElement;
  return event.defaultPrevented || document.querySelector('dialog[open]') !== null
    || target.closest('input, textarea, select, [contenteditable]') !== null
    || (!isLeftOver && [' ', 'Enter'].includes(event.key)
      && target.closest('button, a, summary, [role=option]') !== null);
}
