// The items of the replay: the first variant of every lab, one task of every goal, and one incident for every fault.
import { readIncidentCatalog, readLabs } from '#app/content/labs.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import { drawIncident, supportsFault } from '#practice/labs/incidents/draw.ts';
import type { ExpectedOutput, Fault, IncidentApplication } from '#practice/labs/incidents/types.ts';
import {
  drawValues,
  fillPlaceholders,
  generateIncident,
  type Lab,
  type PlaceholderValues,
  withValues,
} from '#practice/labs/index.ts';
import { taskOfGoal } from '../../practice/families/seeds.ts';
import { getObservationCheck } from '../../practice/labs/incidents/observations.ts';

export interface ReplayTask {
  lab: Lab;
  fault?: Pick<Fault, 'symptom'> & {
    /** Succeeds while the application is healthy. */
    request: ExpectedOutput;
    /** Shows what the ticket reports. */
    observation: ExpectedOutput;
  };
}

interface TaskOptions {
  /** The placeholders for version numbers, so that a task names images that the cluster has. */
  versions: PlaceholderValues;
  /** Incidents of different lanes have different names and node ports, so they can run together. */
  lane: number;
}

export interface ReplayItem {
  id: string;
  createTask(options: TaskOptions): ReplayTask;
}

const fillLab = (template: Lab, { versions }: TaskOptions): Lab =>
  withValues(template, { ...drawValues(template, 0), ...versions });

function assignLane(application: IncidentApplication, lane: number): IncidentApplication {
  const index = lane % application.names.length;
  return { ...application, names: application.names.slice(index, index + 1) };
}

function createIncidentTask(fault: Fault, options: TaskOptions): ReplayTask {
  const catalog = readIncidentCatalog();
  // The application of the standard profile needs no Ingress or Gateway controller.
  const candidates = catalog.applications.filter((each) => supportsFault(each, fault));
  const application = candidates.find(({ profile }) => profile === 'standard') ?? candidates[0];
  const own = { ...catalog, applications: application ? [assignLane(application, options.lane)] : [], faults: [fault] };
  const draw = drawIncident(own, { level: 1, seed: 1 });
  const template = generateIncident(own, { level: 1, seed: 1 });
  if (!draw || !template) throw new Error(`No application supports the fault ${fault.id}.`);
  const [run, pattern] = getObservationCheck(fault.observed, draw.values);
  const task: ReplayTask = {
    lab: fillLab(template, options),
    fault: {
      symptom: fault.symptom,
      request: fillPlaceholders(draw.application.request, draw.values),
      observation: { run, pattern },
    },
  };
  return JSON.parse(JSON.stringify(task).replace(/\b30080\b/g, String(30080 + 100 * options.lane)));
}

export const listReplayItems = (): ReplayItem[] => [
  ...readLabs().map((lab): ReplayItem => ({ id: lab.id, createTask: (options) => ({ lab: fillLab(lab, options) }) })),
  ...listTaskFamilies().flatMap((family) =>
    family.goals.map(
      (goal): ReplayItem => ({
        id: `${family.id}/${goal.id}`,
        createTask(options) {
          const level = goal.levels.includes(2) ? 2 : goal.levels[0];
          return { lab: fillLab(generateTask(taskOfGoal(family.id, goal, level)), options) };
        },
      }),
    ),
  ),
  ...readIncidentCatalog().faults.map(
    (fault): ReplayItem => ({ id: `fault/${fault.id}`, createTask: (options) => createIncidentTask(fault, options) }),
  ),
];
