import { CurvesPanel } from '../charts/curves';
import { DifferencePanel } from '../panels/difference';
import { EventsPanel } from '../panels/events';
import { GanttPanel } from '../charts/gantt';
import { BeliefsPanel } from '../mechanics/beliefs';
import { NetworkPanel } from '../mechanics/network';
import type { Inspector } from '../mechanics/parts';
import { SequencePanel } from '../mechanics/sequence';
import { SupervisorsPanel } from '../mechanics/supervisors';
import { TeamPanel } from '../mechanics/team';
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
export function createPanels(session: Session, inspector: Inspector): PanelEntry[] {
  const entries: PanelEntry[] = [
    { id: 'story', title: 'Story', place: 'side', panel: new StoryPanel(session) },
    { id: 'events', title: 'Events', place: 'side', panel: new EventsPanel(session) },
    { id: 'beliefs', title: 'Beliefs', place: 'side', panel: new BeliefsPanel(session, inspector) },
    { id: 'gantt', title: 'Gantt chart', place: 'below', panel: new GanttPanel(session) },
    { id: 'curves', title: 'Curves', place: 'below', panel: new CurvesPanel(session) },
    { id: 'team', title: 'Team', place: 'below', panel: new TeamPanel(session) },
    { id: 'messages', title: 'Messages', place: 'below', panel: new SequencePanel(session, inspector) },
    { id: 'network', title: 'Network', place: 'below', panel: new NetworkPanel(session, inspector) },
    { id: 'supervisors', title: 'Supervisors', place: 'below', panel: new SupervisorsPanel(session, inspector) },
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
