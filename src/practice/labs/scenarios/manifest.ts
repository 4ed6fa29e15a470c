// A scenario's index.json. Fields that do not affect the simulation, such as `interface`, are ignored.
import type { JsonSchema } from '../checks/kind.ts';
import { readJsonFile, type ScenarioDirectory, ScenarioError } from './directory.ts';

export interface ManifestPage {
  title?: string;
  text?: string;
  background?: string;
  foreground?: string;
  /** Katacoda's names for `background` and `foreground`. */
  courseData?: string;
  code?: string;
  verify?: string;
}

export interface ManifestAsset {
  file: string;
  target: string;
  chmod?: string | number;
}

export interface ScenarioManifest {
  title?: string;
  description?: string;
  details?: {
    intro?: ManifestPage;
    steps?: ManifestPage[];
    finish?: ManifestPage;
    /** By host: `host01` or `host02`. */
    assets?: Record<string, ManifestAsset[]>;
  };
  backend?: { imageid?: string };
}

const text: JsonSchema = { type: 'string' };
const object = (properties: Record<string, JsonSchema>, required: string[] = []): JsonSchema => ({
  type: 'object',
  properties,
  required,
});
const page = { title: text, text, background: text, foreground: text, courseData: text, code: text, verify: text };
const asset = object({ file: text, target: text, chmod: { anyOf: [text, { type: 'integer' }] } }, ['file', 'target']);

const schema = object({
  title: text,
  description: text,
  details: object({
    intro: object(page),
    steps: { type: 'array', items: object(page, ['text']) },
    finish: object(page),
    assets: { type: 'object', additionalProperties: { type: 'array', items: asset } },
  }),
  backend: object({ imageid: text }),
});

const maxSteps = 200;

export function readManifest(directory: ScenarioDirectory): ScenarioManifest {
  const manifest: ScenarioManifest | undefined = readJsonFile(directory, 'index.json', schema);
  if (!manifest) throw new ScenarioError('index.json was not found');
  if (!manifest.details && (manifest.title === undefined || !manifest.backend))
    throw new ScenarioError('index.json is invalid: details is missing, so the scenario has no steps');
  if ((manifest.details?.steps?.length ?? 0) > maxSteps)
    throw new ScenarioError(`index.json has more than ${maxSteps} steps`);
  return manifest;
}
