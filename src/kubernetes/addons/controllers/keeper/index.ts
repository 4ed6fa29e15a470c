// A typical operator, used by the ca-operator-install lab. It maintains a StatefulSet for each Vaultlet custom
// resource.
import type { Component } from '../../../client/index.ts';
import { createAddonComponent } from '../addonController.ts';
import { sync } from './sync.ts';

export const keeper: Component = createAddonComponent({
  name: 'keeper-operator',
  watches: { 'vaultlets.keeper.example.com': '*v1.Vaultlet', 'statefulsets.apps': '*v1.StatefulSet' },
  logsErrors: true,
  sync,
});
