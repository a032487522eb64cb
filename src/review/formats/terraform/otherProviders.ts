import { listKnownNames } from "./attributes.js";
import { createSingleMachineGroup, type TerraformResourceReaders } from "./machineGroup.js";

/** The machines of smaller clouds: the resource type, the provider's name, and the attribute for the data center. */
const MACHINE_TYPES = [
  ["hcloud_server", "Hetzner Cloud", "location"],
  ["digitalocean_droplet", "DigitalOcean", "region"],
  ["linode_instance", "Linode", "region"],
  ["vultr_instance", "Vultr", "region"],
  ["scaleway_instance_server", "Scaleway", "zone"],
] as const;

export const OTHER_TERRAFORM_READERS: TerraformResourceReaders = Object.fromEntries(
  MACHINE_TYPES.map(([type, provider, key]): [string, TerraformResourceReaders[string]] => [
    type,
    (resource) => {
      const group = createSingleMachineGroup(resource, `${provider} server`, listKnownNames(resource.values.get(key)));
      const assumption = `${provider} servers fail and cost like default instances of a large cloud, and each data center is a zone, because hasim has no data on ${provider}`;
      return { ...group, assumed: [...(group.assumed ?? []), assumption] };
    },
  ]),
);
