import { CurvesPanel } from '../charts/curves';
import { DifferencePanel } from '../panels/difference';
import { EventsPanel } from '../panels/events';
import { GanttPanel } from '../charts/gantt';
import { RunsPanel } from '../panels/runs';
import type { Panel, Session } from '../run/session';
import { StoryPanel } from '../panels/story';
import { SummaryPanel } from '../panels/summary';
import { TablePanel } from '../panels/table';
import { WhatIfPanel } from '../panels/whatif';

/** A panel and its place on the page. */
export interface PanelEntry {
  /** Name in the address: `panel=gantt`. */
  id: string;
  title: string;
  /** `below` the bar of time, at the `side` of the world, or in a `dialog` that a button at the top opens. */
  place: 'below' | 'side' | 'dialog';
  panel: Panel;
}

/** The panels that the backend can fill, in the order of their tabs. */
export function createPanels(session: Session): PanelEntry[] {
  const entries: PanelEntry[] = [
    { id: 'story', title: 'Story', place: 'side', panel: new StoryPanel(session) },
    { id: 'events', title: 'Events', place: 'side', panel: new EventsPanel(session) },
    { id: 'gantt', title: 'Gantt chart', place: 'below', panel: new GanttPanel(session) },
    { id: 'curves', title: 'Curves', place: 'below', panel: new CurvesPanel(session) },
    { id: 'table', title: 'Table', place: 'below', panel: new TablePanel(session) },
    { id: 'summary', title: 'Summary', place: 'below', panel: new SummaryPanel(session) },
    { id: 'difference', title: 'Difference', place: 'below', panel: new DifferencePanel(session) },
  ];
  // A page from disk cannot simulate, and knows no other runs.
  const { isServer, initial } = session.backend;
  return !isServer ? entries.filter(({ id }) => id !== 'difference' || initial.length > 1) : [
    ...entries,
    { id: 'what-if', title: 'What if', place: 'side', panel: new WhatIfPanel(session) },
    { id: 'runs', title: 'Runs', place: 'dialog', panel: new RunsPanel(session) },
  ];
}
