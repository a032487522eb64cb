/**
 * What a service is to the others. A `front` is a load balancer, gateway or CDN. Fronts, applications and functions call
 * other services; the rest are only called.
 */
export type ServiceKind =
  | "front"
  | "application"
  | "function"
  | "database"
  | "cache"
  | "queue"
  | "topic"
  | "storage"
  | "identity provider";
