// The answers of the control API, as far as the page reads them. docs/reference/control-api.md describes them.

export type Family = 4 | 6;
export type Service = `dhcp${Family}`;
export type LeaseType = "V4" | "IA_NA" | "IA_PD";
export type Health = "OK" | "Impaired" | "Down" | "Unreachable";
export type Json = Record<string, unknown>;

export const IDENTIFIER_TYPES = [
  "hw-address",
  "duid",
  "client-id",
  "circuit-id",
  "flex-id",
] as const;
export type IdentifierType = (typeof IDENTIFIER_TYPES)[number];
export type Identifiers = Partial<Record<IdentifierType, string>>;

export interface ServiceFeatures {
  "config-control": boolean;
  "hosts-databases": boolean;
  "dns-updates": boolean;
  "store-extended-info": boolean;
}

/** Each may do all that those before it may. */
export const ROLES = ["read-only", "operator", "admin"] as const;
export type Role = (typeof ROLES)[number];

export interface Features {
  caller: string;
  user: string;
  role: Role;
  "authenticated-by": "none" | "certificate" | "password" | "session" | "token" | "sign-on";
  /** Present if the user may use only some subnets. */
  limits?: SubnetLimit[];
  "has-account": boolean;
  accounts: boolean;
  "audit-trail": boolean;
  version: string;
  time: number;
  "lease-history": boolean;
  "lease-database": {
    type: "postgresql" | "mysql" | "sqlite" | "memory";
    name: string;
    host?: string;
  };
  services: Partial<Record<Service, ServiceFeatures>>;
}

export interface Member {
  name: string;
  address: string;
  state: string;
  serving: boolean;
  database: boolean;
  health: Health;
  "health-reason": string;
  "answers-per-second": number;
  version: string;
  share?: number;
  revision?: number;
  troubles?: { part: string; text: string }[];
}

export interface Cluster {
  "server-name": string;
  health: Health;
  "health-reason": string;
  members: Member[];
  "shared-addresses"?: { address: string; holder?: string }[];
  dns?: Partial<Record<Service, { backlog: number; "backlog-age": number; error?: string }>>;
  "gss-tsig"?: { id: string; "valid-for": number; error?: string }[];
  radius?: Partial<
    Record<Service, { access?: { error?: string }; accounting?: { backlog: number } }>
  >;
  failover?: { time: number; state: string; restored: number; "may-be-missing": string[] };
  warnings?: string[];
}

export interface Relay {
  service: Service;
  relay: string;
  "last-message": number;
  "messages-per-minute": number;
  subnets: { "subnet-id": number; subnet?: string }[];
  frontends: { name: string }[];
}

export interface LogLine {
  time: number;
  frontend: string;
  severity: "ERROR" | "WARN" | "INFO" | "DEBUG";
  id: string;
  text: string;
  title?: string;
  client?: string;
  hostname?: string;
  /** Of a refusal: the families in which its client has got a lease since. */
  "leased-since"?: number[];
}

export interface Log {
  lines: LogLine[];
  "only-own-lines"?: string;
}

export interface Pool {
  type: LeaseType;
  "subnet-id": number;
  subnet: string;
  total: number;
  assigned: number;
  declined: number;
  /** In the pools, and without a lease. */
  reserved: number;
  /** What new clients can get. */
  free: number;
  "outside-pools": number;
  "shared-network-name"?: string;
  comment?: string;
}

export interface PoolList {
  pools: Pool[];
  count: number;
  leases: number;
  counted: boolean;
}

export type Sample = [time: number, used: number, total: number];

export interface PoolHistory {
  "subnet-id": number;
  samples: Sample[];
  "full-in"?: number;
  basis?: "hours" | "days";
}

export interface Lease extends Identifiers {
  type: LeaseType;
  "ip-address": string;
  "prefix-len"?: number;
  "subnet-id": number;
  iaid?: number;
  hostname: string;
  state: number;
  cltt: number;
  "valid-lft": number;
  "fqdn-fwd": boolean;
  "fqdn-rev": boolean;
}

export interface LeaseChange extends Identifiers {
  time: number;
  event: string;
  "ip-address": string;
  "prefix-len"?: number;
  hostname: string;
  frontend: string;
}

export interface DnsName {
  hostname: string;
  "ip-address": string;
  "in-dns": boolean | null;
  forward: string;
  reverse: string;
  reason?: string;
}

export interface OptionData {
  name?: string;
  code?: number;
  space?: string;
  data?: string;
  "csv-format"?: boolean;
  "never-send"?: boolean;
  "client-classes"?: string[];
}

/** An object of the configuration. The forms keep the settings that they do not show. */
export interface Commented {
  comment?: string;
  "user-context"?: Json;
  "option-data"?: OptionData[];
}

export interface Reservation extends Identifiers, Commented {
  "subnet-id": number;
  "ip-address"?: string;
  "ip-addresses"?: string[];
  prefixes?: string[];
  "excluded-prefixes"?: string[];
  hostname?: string;
  "client-classes"?: string[];
  service?: Service;
}

export interface AddressPool extends Commented {
  pool: string;
  "client-classes"?: string[];
}

export interface PrefixPool extends Commented {
  prefix: string;
  "prefix-len": number;
  "delegated-len": number;
}

export interface Subnet extends Commented {
  id?: number;
  subnet: string;
  "valid-lifetime"?: number;
  "client-class"?: string;
  "client-classes"?: string[];
  "next-server"?: string;
  "boot-file-name"?: string;
  pools?: AddressPool[];
  "pd-pools"?: PrefixPool[];
}

export interface Found {
  leases: Lease[];
  reservations: Reservation[];
  refusals: LogLine[];
  more: boolean;
  identifiers?: { "identifier-type": IdentifierType; identifier: string }[];
  "hw-address"?: string;
  "ip-address"?: string;
}

export interface ObjectName {
  service: Service;
  kind: string;
  name: string;
  "server-tag"?: string;
}

/** An entry of a summary. It has a name if it counts one object. */
export interface ChangeCount extends Omit<ObjectName, "name"> {
  effect: "added" | "changed" | "deleted";
  count: number;
  name?: string;
}

export interface ObjectChange extends ObjectName {
  before: { value: unknown; "server-tags"?: string[] } | null;
  after: { value: unknown; "server-tags"?: string[] } | null;
}

export interface Revision {
  revision: number;
  time: number;
  author: string;
  comment: string;
  summary?: ChangeCount[];
}

/** Both lists are absent for a user who may use all subnets. */
export interface SubnetLimit {
  subnets?: string[];
  "shared-networks"?: string[];
}

export interface Account extends SubnetLimit {
  name: string;
  role: Role;
  "has-password": boolean;
  created: number;
}

export interface Token extends SubnetLimit {
  name: string;
  role: Role;
  created: number;
  expires: number | null;
  "last-used": number | null;
}

export interface Session {
  address: string;
  created: number;
  expires: number;
  "last-used": number;
}

export interface AuditEntry {
  id: string;
  time: number;
  user: string;
  "authenticated-by": string;
  token: string;
  address: string;
  frontend: string;
  action: string;
  service: string;
  arguments: string;
  outcome: "done" | "failed" | "refused" | "unfinished";
  text: string;
  count: number;
  "last-time": number;
}
