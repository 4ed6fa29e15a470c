// Typical mistakes in an Ingress or an HTTPRoute. They are the wrong answers of a task, and the faults to repair.
import type { TaskScript } from '../family.ts';
import { applyCommand, taskScript } from '../scripts.ts';
import { code, presentItems } from '../text.ts';
import { siteManifest } from './objects.ts';
import { podPort, type Rule, type Site } from './site.ts';

export interface SiteMistake {
  name: string;
  /** Completes a sentence that starts with "The Ingress". */
  effect: string;
  /** The rules whose requests fail. Empty if the mistake only exposes too much. */
  broken: readonly Rule[];
  /** Set if the mistake is in one rule: the check of that rule. */
  check?: string;
  apply(site: Site): Site;
}

function listRuleMistakes(rule: Rule, index: number): SiteMistake[] {
  const { backend, path, isExact, condition, canary, rewrite } = rule;
  const change = (name: string, effect: string, fields: Partial<Rule>, isOutage = true): SiteMistake => ({
    name,
    effect,
    broken: isOutage ? [rule] : [],
    check: `rule-${index + 1}-definition`,
    apply: (site) => ({ ...site, rules: site.rules.map((each, i) => (i === index ? { ...each, ...fields } : each)) }),
  });
  const service = code(backend.name);
  return presentItems([
    change('target-port', `uses the target port of ${service} instead of the port of the Service`, {
      backend: { ...backend, port: podPort },
    }),
    index === 0 &&
      change('service-name', `refers to ${code(`${backend.name}-svc`)}, but the Service is named ${service}`, {
        backend: { ...backend, name: `${backend.name}-svc` },
      }),
    isExact
      ? change('prefix', `matches ${code(path)} as a prefix, which exposes its subpaths`, { isExact: false }, false)
      : rewrite === undefined &&
        change('exact', `matches only the exact path ${code(path)} for ${service}`, { isExact: true }),
    condition &&
      change('condition', `expects the wrong value in the ${condition.type} ${code(condition.name)}`, {
        condition: { ...condition, value: 'true' },
      }),
    canary && change('weights', 'has the weights reversed', { canary: { ...canary, percent: 100 - canary.percent } }),
    rewrite !== undefined && change('rewrite', `does not replace the prefix ${code(path)}`, { rewrite: '' }),
  ]);
}

/** Has each kind of mistake once, for the last rule that it applies to. */
export function listMistakes({ kind, rules, parent, secret }: Site): SiteMistake[] {
  const change = (name: string, effect: string, apply: SiteMistake['apply']): SiteMistake => ({
    name,
    effect,
    broken: rules,
    apply,
  });
  const withParent = (changed: Site['parent']) => (site: Site) => ({ ...site, parent: changed });
  const { listener: _listener, ...anyListener } = parent;
  const { namespace: _namespace, ...ownNamespace } = parent;
  const mistakes = presentItems([
    kind === 'Ingress'
      ? change('class', 'names the IngressClass `nginx`, which does not exist', withParent({ name: 'nginx' }))
      : change('parent', 'names the GatewayClass instead of the Gateway', withParent({ ...parent, name: 'edge' })),
    change('host', 'uses the domain `.test` instead of `.example`', (site) => ({
      ...site,
      rules: site.rules.map((rule) => ({ ...rule, host: rule.host.replace(/example$/, 'test') })),
    })),
    parent.namespace !== undefined &&
      change('parent-namespace', 'does not name the namespace of the Gateway', withParent(ownNamespace)),
    parent.listener !== undefined && {
      ...change('all-listeners', 'attaches to every listener of the Gateway', withParent(anyListener)),
      broken: [],
    },
    kind === 'Ingress' &&
      secret !== undefined && {
        ...change('secret', 'names a TLS Secret that does not exist', (site) => ({ ...site, secret: 'tls-secret' })),
        broken: [],
      },
    ...rules.flatMap(listRuleMistakes),
  ]);
  return [...new Map(mistakes.map((mistake) => [mistake.name, mistake])).values()];
}

/** Mistakes that follow the solution. Every required request still reaches its backend. */
export function listAdditionScripts(site: Site, solution: string): TaskScript[] {
  const { kind, name, namespace, rules } = site;
  const second = {
    ...site,
    name: `${name}-admin`,
    rules: rules.slice(0, 1).map((rule) => ({ ...rule, path: '/admin' })),
  };
  const urlRewrite = { path: { type: 'ReplaceFullPath', replaceFullPath: '/' } };
  const patch = [{ op: 'add', path: '/spec/rules/0/filters', value: [{ type: 'URLRewrite', urlRewrite }] }];
  return [
    taskScript(
      'second-route',
      `You also created a second ${kind}, which exposes another path.`,
      solution,
      applyCommand(siteManifest(second)),
    ),
    taskScript(
      'extra-rewrite',
      'You also rewrote a path that the backend must receive unchanged.',
      solution,
      kind === 'Ingress'
        ? `kubectl annotate ingress ${name} -n ${namespace} nginx.ingress.kubernetes.io/rewrite-target=/`
        : `kubectl patch httproute ${name} -n ${namespace} --type=json -p '${JSON.stringify(patch)}'`,
    ),
  ].map((each) => ({ ...each, breaks: ['constraints'] }));
}

/** `render` is for a task that needs more than the site's manifest. */
export const listMistakeScripts = (
  site: Site,
  render = (changed: Site): string => applyCommand(siteManifest(changed)),
): TaskScript[] =>
  listMistakes(site)
    .filter(({ name }) => name !== 'service-name')
    .map(({ name, effect, check, apply }) => ({
      ...taskScript(name, `The ${site.kind} ${effect}.`, render(apply(site))),
      ...(check && { breaks: [check] }),
    }));
