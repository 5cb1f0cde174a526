// The answers about the list of devices, the address map and other DHCP servers.

import type { Identifiers, IdentifierType, LeaseType, Service } from "./types";

/** A lease, or in the states reserved and blocked a reservation. */
export interface Device extends Identifiers {
  type: LeaseType;
  "subnet-id": number;
  state: "leased" | "ended" | "declined" | "reserved" | "blocked";
  reserved: boolean;
  since?: number;
  private?: boolean;
  "ip-address"?: string;
  "prefix-len"?: number;
  hostname?: string;
  maker?: string;
  kind?: string;
  "vendor-class"?: string;
  comment?: string;
  expire?: number;
  released?: boolean;
  "identifier-type"?: IdentifierType;
  /** For a reservation: `since` is the end of its last lease, and not when it was first listed. */
  used?: boolean;
}

export interface DeviceFilter {
  text?: string;
  type?: LeaseType;
  "subnet-id"?: number;
  state?: string;
}

export interface DevicePage {
  devices: Device[];
  next?: string;
  previous?: string;
  count?: number;
  complete: boolean;
}

export interface MappedAddress extends Identifiers {
  "ip-address": string;
  state: "free" | "leased" | "reserved" | "declined" | "excluded" | "conflict";
  reason?: string;
  reservable: boolean;
  hostname?: string;
}

export interface PoolMap {
  addresses: MappedAddress[];
  next?: string;
  previous?: string;
}

export interface OtherServer {
  service: Service;
  "subnet-id": number;
  subnet?: string;
  server: string;
  "first-seen": number;
  "last-seen": number;
  client: string;
  "ip-address"?: string;
  expected: boolean;
  alert: boolean;
}

export interface OtherServers {
  servers?: OtherServer[];
  "expected-servers"?: Partial<Record<Service, string[]>>;
}
