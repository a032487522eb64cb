/**
 * What a service is to the others. A `front` is a load balancer, gateway or CDN. Fronts, applications and functions call
 * other services; the rest are only called. A `provider API` is for sign-in, search or inference.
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
  | "provider API";
