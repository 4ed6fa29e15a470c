// Turns a drawn incident into a lab. Its title, task and time depend on the symptoms, never on the causes.

import type { Lab, LabOutline } from '../lab.ts';
import { levelNameOf } from '../levels.ts';
import type { LabSymptom, SymptomHelp } from '../pages/references.ts';
import { fillPlaceholders } from '../values.ts';
import { drawIncident, type IncidentDraw } from './draw.ts';
import { createHealthChecks } from './health/check.ts';
import { describeHealthTarget } from './health/target.ts';
import { formatIncidentId, parseIncidentId } from './id.ts';
import { guideOf } from './layers.ts';
import { helpOfObservation } from './observations.ts';
import { composeIncidentSolution, orderRepairs } from './solution.ts';
import { extraMinutesOf, failingCommandOf, firstLookOf, type SymptomName, symptomNames, symptoms } from './symptoms.ts';
import { formatExamTicket, formatOpenTicket } from './ticket.ts';
import type { Fault, IncidentCatalog, IncidentOptions, PlannedFault } from './types.ts';

/** The shortest target time of each level. Some symptoms add to it. */
export const incidentMinutes = { 1: 5, 2: 12, 3: 20 };

/**
 * The time with which an exam chooses a task. It leaves out what the symptoms of an incident add. Otherwise, an exam
 * would rarely have room for an incident such as a failed node or API server.
 */
export const nominalMinutesOf = ({ id, difficulty, minutes }: LabOutline): number =>
  parseIncidentId(id) ? incidentMinutes[difficulty] : minutes;

export const listSymptoms = (faults: readonly Fault[]): SymptomName[] =>
  symptomNames.filter((name) => faults.some(({ symptom }) => symptom === name));

const codeBlock = (commands: string): string => `\`\`\`bash\n${commands.trim()}\n\`\`\``;

/** A ticket of level 1 reports an observation, and the others only the symptoms. */
const helpOfFault = ({ observed, symptom }: Fault, { level }: IncidentOptions): SymptomHelp =>
  (level === 1 ? helpOfObservation(observed.as) : undefined) ?? symptoms[symptom].help;

/** Returns the command for the second hint, which must not repeat that of the first. */
function formatLayerCommand(fault: Fault): string {
  const { overview } = guideOf(fault);
  const { evidence, symptom } = fault;
  if (evidence.isError) return `This command prints the error:\n\n${codeBlock(evidence.run)}`;

  return overview === firstLookOf(symptom)
    ? `This command shows where it fails:\n\n${codeBlock(evidence.run)}`
    : `Continue with:\n\n${codeBlock(overview)}`;
}

function planFault(fault: Fault, options: IncidentOptions): PlannedFault {
  const { id, title, inject, evidence, repair, also, wrong, temporary, explanation, passage } = fault;
  const symptom = failingCommandOf(fault.symptom);
  const hints = [guideOf(fault).advice, formatLayerCommand(fault), `${title}. ${explanation.trim()}`];
  return {
    id,
    inject,
    evidence,
    repair,
    also,
    wrong,
    temporary,
    hints,
    firstLook: { symptom: fault.symptom, command: firstLookOf(fault.symptom) },
    passage,
    symptom,
    symptomPassage: helpOfFault(fault, options).passage,
  };
}

const listLabSymptoms = ({ faults }: IncidentDraw, options: IncidentOptions): LabSymptom[] =>
  listSymptoms(faults).flatMap((name) => {
    const fault = faults.find(({ symptom }) => symptom === name);
    return fault ? { ...helpOfFault(fault, options), checks: [symptoms[name].aspect] } : [];
  });

function formatExplanation({ faults, distractions }: IncidentDraw): string {
  const labelOf = (i: number): string => (faults.length > 1 ? `Cause ${i + 1}` : 'Cause');
  const causes = orderRepairs(faults).map(
    ({ title, explanation }, i) => `**${labelOf(i)}: ${title}.** ${explanation.trim()}`,
  );
  const order = 'Work from the lowest layer up, because a fault can hide those in the layers that depend on it.';
  const harmless = distractions.map(({ explanation }) => explanation.trim()).join(' ');
  return `${[...causes, ...(faults.length > 1 ? [order] : []), ...(harmless ? [`**Unrelated.** ${harmless}`] : [])].join('\n\n')}\n`;
}

function outlineDraw({ faults }: IncidentDraw, options: IncidentOptions): LabOutline {
  const reported = listSymptoms(faults);
  const [symptom] = reported;
  return {
    id: formatIncidentId(options),
    title: `Incident ${options.seed}, ${levelNameOf(options.level)} level: ${symptoms[symptom as SymptomName].title}`,
    domain: 'troubleshooting',
    competency: 'Troubleshoot clusters and nodes',
    difficulty: options.level,
    minutes: reported.reduce((sum, name) => sum + extraMinutesOf(name), incidentMinutes[options.level]),
  };
}

function incidentToLab(draw: IncidentDraw, options: IncidentOptions): Lab {
  const { faults, distractions, values } = draw;
  const application: IncidentDraw['application'] = fillPlaceholders(draw.application, values);
  const { description } = application;
  const [first] = faults;
  const target = describeHealthTarget(application, String(values.ns), faults);
  const lab: Lab = {
    ...outlineDraw(draw, options),
    pages: ['pods', 'service-faults', 'nodes', 'control-plane'],
    docs: [
      { title: 'Troubleshooting Applications', url: 'https://kubernetes.io/docs/tasks/debug/debug-application/' },
      { title: 'Troubleshooting Clusters', url: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/' },
    ],
    profile: application.profile,
    kubernetes: application.kubernetes,
    namespace: '__NS__',
    hosts: ['controlplane', 'node01', 'node02'],
    task:
      options.level === 1 && first
        ? formatExamTicket(first, description, formatIncidentId(options))
        : formatOpenTicket(listSymptoms(faults), description, distractions.length > 0),
    hints: [],
    symptoms: listLabSymptoms(draw, options),
    prepare: application.prepare,
    files: {},
    given: [],
    checks: createHealthChecks(
      target,
      faults.map(({ symptom }) => symptom),
    ),
    solution: composeIncidentSolution(faults),
    explanation: formatExplanation(draw),
    also: {},
    wrong: {},
    incident: {
      manifest: application.manifest,
      faults: faults.map((fault) => ({ ...planFault(fault, options), rank: orderRepairs(faults).indexOf(fault) })),
      distractions: distractions.flatMap(({ inject }) => inject),
    },
  };
  return fillPlaceholders(lab, values);
}

/**
 * The same catalog and options always give the same lab, which still has the placeholders for version numbers. Returns
 * undefined if no faults match the options.
 */
export function generateIncident(catalog: IncidentCatalog, options: IncidentOptions): Lab | undefined {
  const draw = drawIncident(catalog, options);
  return draw && incidentToLab(draw, options);
}

/**
 * Much faster than `generateIncident`, because it does not parse the application's manifest. It also has the skills and
 * the faults, which the lab omits because they reveal the causes.
 */
export function outlineIncident(
  catalog: IncidentCatalog,
  options: IncidentOptions,
): (LabOutline & { faults: string[] }) | undefined {
  const draw = drawIncident(catalog, options);
  if (!draw) return undefined;
  const skills = [...new Set(draw.faults.flatMap((fault) => fault.skills))];
  return { ...outlineDraw(draw, options), skills, faults: draw.faults.map(({ id }) => id) };
}
