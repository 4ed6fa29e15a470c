// Small admission plugins that are disabled by default: AlwaysPullImages, DenyServiceExternalIPs and AlwaysDeny.
import { forbidden } from '../../apimachinery/status.ts';
import type { Pod } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, isRequestFor, isWrite } from './types.ts';

const isPod = (request: AdmissionRequest): request is AdmissionRequest<Pod> =>
  isRequestFor(request, 'pods') && (request.subresource === '' || request.subresource === 'ephemeralcontainers');

export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  offByDefault: true,
  mutate(request) {
    if (!isWrite(request) || !isPod(request)) return;
    const { initContainers = [], containers = [], ephemeralContainers = [] } = request.object.spec;
    for (const container of [...initContainers, ...containers, ...ephemeralContainers])
      container.imagePullPolicy = 'Always';
  },
};

export const denyServiceExternalIPs: AdmissionPlugin = {
  name: 'DenyServiceExternalIPs',
  offByDefault: true,
  validate(request) {
    if (!isWrite(request) || !isRequestFor(request, 'services') || request.subresource) return;
    const before = request.old?.spec.externalIPs ?? [];
    if ((request.object.spec.externalIPs ?? []).some((ip) => !before.includes(ip)))
      throw forbidden(request.resource, request.name, 'Use of external IPs is denied by admission control.');
  },
};

export const alwaysDeny: AdmissionPlugin = {
  name: 'AlwaysDeny',
  offByDefault: true,
  mutate({ resource, name }) {
    throw forbidden(resource, name, 'admission control is denying all modifications');
  },
  validate({ resource, name }) {
    throw forbidden(resource, name, 'admission control is denying all modifications');
  },
};
