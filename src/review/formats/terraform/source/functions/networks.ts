import { range } from "../../../../../kernel/collections.js";
import { toInteger, toKnownText } from "../conversions.js";
import type { FunctionTable } from "../scope.js";
import { createValue, UNKNOWN_OPERAND, type Value } from "../values.js";
import { failCall } from "./collections.js";

const ADDRESS_BITS = 32;

const countAddresses = (prefixLength: number): number => Number(1n << BigInt(ADDRESS_BITS - prefixLength));

/** Parses an IPv4 network. An IPv6 network gives an unknown result. */
function parseNetwork(value: Value | undefined): { first: number; length: number } {
  const text = toKnownText(value);
  if (text.includes(":")) throw UNKNOWN_OPERAND;
  const octets = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
  const length = octets.pop();
  if (length === undefined || length > ADDRESS_BITS || octets.some((octet) => octet > 255)) failCall("cidrsubnet");
  const address = octets.reduce((total, octet) => total * 256 + octet, 0);
  return { first: address - (address % countAddresses(length)), length };
}

const formatAddress = (address: number): string =>
  range(4)
    .map((i) => (address >>> (24 - 8 * i)) & 255)
    .join(".");

/** Cuts a subnet with `newBits` more prefix bits out of a network. `place` chooses its offset, given its size. */
function cutSubnet(network: Value | undefined, newBits: Value | undefined, place: (size: number) => number): string {
  const { first, length } = parseNetwork(network);
  const newLength = length + toInteger(newBits);
  if (newLength < length || newLength > ADDRESS_BITS) failCall("cidrsubnet");
  const offset = place(countAddresses(newLength));
  if (offset < 0 || offset >= countAddresses(length)) failCall("cidrsubnet");
  return `${formatAddress(first + offset)}/${newLength}`;
}

export const NETWORK_FUNCTIONS: FunctionTable = {
  cidrhost: ([network, host]) => {
    const { first, length } = parseNetwork(network);
    const number = toInteger(host);
    const size = countAddresses(length);
    return number >= size || number < -size ? failCall("cidrhost") : formatAddress(first + ((number + size) % size));
  },
  cidrsubnet: ([network, newBits, number]) => cutSubnet(network, newBits, (size) => size * toInteger(number)),
  cidrsubnets: ([network, ...newBits]) => {
    let used = 0;
    const placeNext = (size: number): number => {
      used = Math.ceil(used / size) * size + size;
      return used - size;
    };
    return newBits.map((bits) => createValue(cutSubnet(network, bits, placeNext)));
  },
};
