// Stands in for Argo CD's application controller, which reports on each Application that it cannot be synced.
import type { Component } from '../../../client/index.ts';
import { createAddonComponent } from '../addonController.ts';
import { sync } from './sync.ts';

export const argoCd: Component = createAddonComponent({
  name: 'argocd-application-controller',
  watches: {},
  // The chart can be installed without its CRDs.
  optionalWatches: ['applications.argoproj.io', 'applicationsets.argoproj.io'],
  sync,
});
