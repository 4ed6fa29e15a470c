// The hardware of a host and its installed packages.

/** An installed package. Held packages are not upgraded. */
export interface InstalledPackage {
  version: string;
  held?: true;
}

/** Properties that stay constant while the host is up. */
export interface HostFacts {
  cpu: string;
  memory: string;
  ephemeralStorage: string;
  pods: string;
  address: string;
  architecture: string;
  osImage: string;
  kernelVersion: string;
  containerRuntimeVersion: string;
  machineID: string;
  systemUUID: string;
  bootID: string;
}
