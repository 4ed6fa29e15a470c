// The kubeadm configuration used to create a profile's cluster or one of its control plane nodes.
import {
  clusterConfiguration,
  type InitConfiguration,
  initConfiguration,
} from '#node/commands/kubeadm/phases/configuration.ts';
import { type ClusterProfile, type ProfileNode, releaseOfProfile } from './profile.ts';

export const controlPlanesOf = ({ nodes }: ClusterProfile): ProfileNode[] =>
  nodes.filter(({ controlPlane }) => controlPlane);

/** For a profile without a cluster, returns the configuration that its first host would use. */
export function buildProfileInitConfiguration(
  profile: ClusterProfile,
  { name, address } = [...profile.nodes, ...(profile.blank ?? [])][0] as Pick<ProfileNode, 'name' | 'address'>,
): InitConfiguration {
  const { balancer, certSANs, podCIDR, serviceCIDR, tokens } = profile;
  const cluster = clusterConfiguration({
    apiServer: certSANs.length > 0 ? { certSANs } : {},
    ...(balancer ? { controlPlaneEndpoint: `${balancer.address}:6443` } : {}),
    kubernetesVersion: releaseOfProfile(profile).build.gitVersion,
    networking: { podSubnet: podCIDR, serviceSubnet: serviceCIDR },
  });
  return initConfiguration(
    {
      bootstrapTokens: tokens.map((token) => ({ token })),
      localAPIEndpoint: { advertiseAddress: address },
      nodeRegistration: { name },
    },
    cluster,
  );
}
