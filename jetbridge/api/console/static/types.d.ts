// The console's own types, and the responses of OpenStack's APIs. views.d.ts has those of /jetbridge/v1.
// Only the type checker uses these files.

type Child = Node | string | number | false | null | undefined | Child[];
type Tone = "good" | "info" | "warn" | "bad" | "quiet";
/** `signal` aborts when the user leaves the page. */
type Visit = { params: string[]; query: URLSearchParams; signal: AbortSignal };
type Named = { id: string; name: string };

/** A path as `Results` spells it, with {} for each segment that is not a constant. */
type RouteOf<Base extends string, Segments> = Segments extends [infer First extends string, ...infer Rest]
  ? RouteOf<`${Base}/${string extends First ? "{}" : First}`, Rest>
  : Base;
type OpenStackPath = `/${"compute" | "identity" | "image" | "network" | "volume"}/${string}`;
/** The result of a request. It cannot be read if the route is neither declared nor one of OpenStack's. */
type ResultOf<Method extends string, Path extends string> = `${Method} ${Path}` extends keyof Results
  ? Results[`${Method} ${Path}`]
  : Path extends OpenStackPath
    ? ReturnType<typeof JSON.parse>
    : unknown;

type DeviceState = keyof DeviceStateCounts;
/** Any device of a host. Only a PCI device has all the fields. */
type Device = Omit<HostOtherDevice, "condition"> &
  Partial<Omit<HostPciDevice, keyof HostOtherDevice>> & {
    condition?: (HostPciDevice | HostOtherDevice)["condition"];
  };
type Host = Omit<HostDetails, "devices"> & { devices: Device[] };
type GuestState = Pick<
  ServerView,
  "gpu_state" | "guest_warnings" | "readiness" | "recipes" | "cuda_version" | "pytorch_install" | "job"
>;
/** What a server's page shows beyond the Compute API's view. */
type ServerExtras = GuestState &
  Pick<
    ServerDetail,
    "id" | "name" | "state" | "copy" | "progress" | "sentence" | "login" | "login_name" | "user" | "is_own"
  >;

type Server = Named & {
  status: string;
  hostId: string;
  progress?: number;
  description: string | null;
  tenant_id: string;
  user_id: string;
  metadata: Record<string, string>;
  created: string;
  locked: boolean;
  key_name: string | null;
  /** Empty for a server that boots from a volume. */
  image: { id?: string };
  "os-extended-volumes:volumes_attached": { id: string; delete_on_termination: boolean }[];
  "jetbridge:footprint"?: "without_gpus" | "disks_only";
  "jetbridge:time_limit_seconds"?: number;
  "jetbridge:duration_seconds"?: number;
  "jetbridge:borrowing"?: true;
  fault?: { message: string; details?: string };
  flavor: { original_name: string; vcpus: number; ram: number; disk: number; extra_specs?: Record<string, string> };
  addresses: Record<string, { addr: string; "OS-EXT-IPS:type": string }[]>;
  "OS-EXT-STS:task_state": string | null;
  "OS-EXT-AZ:availability_zone": string;
  "OS-EXT-SRV-ATTR:host"?: string | null;
};
/** `latest` is the server's latest action, if it left a message. */
type ServerPage = {
  server: Server;
  offers: AllowedActions;
  waiting: QueueEntryView[];
  extras?: ServerExtras;
  latest?: ServerEvent;
};
type Volume = Named & {
  status: string;
  size: number;
  bootable: string;
  fault: string | null;
  created_at: string;
  attachments: { server_id: string; device: string }[];
};
type ServerEvent = {
  action: string;
  request_id: string;
  start_time: string;
  message: string | null;
  "jetbridge:failed"?: boolean;
  "jetbridge:sentence"?: SentenceView | null;
};
