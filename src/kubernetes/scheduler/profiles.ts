// Scheduler profiles (--config): the scheduler names that Pods can request, and the plugins enabled for each.

import type { DeclaredConfig } from '#lib/settings/index.ts';
import { type ComponentContext, commandLineOf } from '../client/index.ts';
import { tryLoad } from '../componentconfig/errors.ts';
import { decodeSchedulerConfig } from '../componentconfig/scheduler.ts';
import type { SchedulerPlugin } from './framework.ts';
import { defaultSchedulerPlugins as defaultPlugins } from './plugins/index.ts';

export interface SchedulerProfile {
  name: string;
  plugins: readonly SchedulerPlugin[];
}

/** The `plugins` field of a profile in a KubeSchedulerConfiguration, limited to the fields that are simulated. */
type PluginsConfig = NonNullable<NonNullable<DeclaredConfig<'kube-scheduler'>['profiles']>[number]['plugins']>;
type PluginSet = NonNullable<PluginsConfig['filter']>;

const names = (list: PluginSet['enabled']): string[] => (list ?? []).map((each) => each.name);

/** Whether a plugin set disables a plugin, either by name or with `*` unless it is also enabled by name. */
const isDisabled = ({ disabled, enabled }: PluginSet = {}, name: string): boolean =>
  names(disabled).includes(name) || (names(disabled).includes('*') && !names(enabled).includes(name));

function pluginsFor({ multiPoint, filter, score }: PluginsConfig = {}): SchedulerPlugin[] {
  return defaultPlugins
    .filter(({ name }) => !isDisabled(multiPoint, name))
    .map((plugin) => {
      const weight = (score?.enabled ?? []).find((each) => each.name === plugin.name)?.weight;
      const withoutFilter = isDisabled(filter, plugin.name);
      const withoutScore = isDisabled(score, plugin.name);
      if (!withoutFilter && !withoutScore && !weight) return plugin;
      return {
        ...plugin,
        ...(weight ? { weight } : {}),
        prepare(cycle) {
          const { filter: fits, score: rates, ...rest } = plugin.prepare(cycle) ?? {};
          return {
            ...rest,
            ...(fits && !withoutFilter ? { filter: fits } : {}),
            ...(rates && !withoutScore ? { score: rates } : {}),
          };
        },
      };
    });
}

/** Parsed profiles, cached because they are needed on every Pod change. */
const profileCache = new Map<string, readonly SchedulerProfile[]>();

/** Without a configuration file, there is one profile with all plugins. */
export function getSchedulerProfiles(
  context: Pick<ComponentContext, 'flags'>,
  name: string,
): readonly SchedulerProfile[] {
  const text = commandLineOf(context).file('config') ?? '';
  const key = `${name}\n${text}`;
  const known = profileCache.get(key);
  if (known) return known;

  const declared = text === '' ? [] : (tryLoad(() => decodeSchedulerConfig(text)).value?.profiles ?? []);
  const profiles =
    declared.length > 0
      ? declared.map(({ schedulerName = name, plugins }) => ({ name: schedulerName, plugins: pluginsFor(plugins) }))
      : [{ name, plugins: defaultPlugins }];
  if (profileCache.size > 20) profileCache.clear();
  profileCache.set(key, profiles);
  return profiles;
}
