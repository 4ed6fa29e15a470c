// The family `gen-queries`: find information in a cluster and write it to files.
import type { TaskFamily } from '../family.ts';
import { crictlGoal } from './crictl.ts';
import { eventsGoal } from './events.ts';
import { fieldsGoal } from './fields.ts';
import { logsGoal } from './logs.ts';
import { selectGoal } from './select.ts';
import { tableGoal } from './table.ts';
import { usageGoal } from './usage.ts';

export const queriesFamily: TaskFamily = {
  id: 'gen-queries',
  title: 'Logs, Events and queries',
  domain: 'troubleshooting',
  skills: ['container-logs', 'crictl', 'inspect-resources', 'output-formats', 'resource-usage'],
  checksOfSkills: {
    'container-logs': ['log'],
  },
  goals: [logsGoal, usageGoal, eventsGoal, tableGoal, selectGoal, fieldsGoal, crictlGoal],
};
