import { describe, expect, it } from "vitest";
import {
  findAddressesInCommand,
  findAddressesInFile,
  findAddressesInVariable,
} from "../../src/review/catalog/addresses.js";
import { classifyAuxiliaryRole } from "../../src/review/catalog/auxiliaryRoles.js";
import type { CalledAddress } from "../../src/review/model/importedService.js";

const at = { file: "app.yaml", line: 10 };

/** Formats addresses as "host store", with "~" if soft and "?" if uncertain. */
const format = (calls: readonly CalledAddress[]): string =>
  calls
    .map(({ host = "(hidden)", store, isSoft, isUncertain }) =>
      [`${isSoft ? "~" : ""}${host}${isUncertain ? "?" : ""}`, store].filter(Boolean).join(" "),
    )
    .join(", ");

describe("addresses in variables", () => {
  it.each([
    ["DB_HOST", "db-rw", "db-rw database"],
    ["PGHOST", "pg", "pg PostgreSQL"],
    ["DATABASE_URL", "postgres://app:s3cret@db:5432/orders", "db PostgreSQL"],
    ["DATABASE_URL", "postgres://app:p/a@s#s@db/orders", "db PostgreSQL"],
    ["DATABASE_URL", "postgres://$(USER):$(PASSWORD)@db:$(PORT)/orders", "db PostgreSQL"],
    ["DATABASE_URL", "postgres://app:secret@$(HOST):5432/orders", "(hidden) PostgreSQL"],
    ["DATABASE_URL", undefined, "(hidden) database"],
    ["SPRING_DATASOURCE_URL", "jdbc:sqlserver://sql:1433;databaseName=orders", "sql SQL Server"],
    ["DSN", "app:secret@tcp(catalogue-db:3306)/socks", "catalogue-db MySQL"],
    ["ConnectionStrings__Orders", "Server=tcp:sql,1433;Database=orders;User Id=sa;Password=x", "sql database"],
    ["MONGO_URI", "mongodb://a:b@m-0.m:27017,m-1.m:27017/x?replicaSet=rs", "m-0.m MongoDB, m-1.m MongoDB"],
    ["KAFKA_BROKERS", "PLAINTEXT://k1:9092,PLAINTEXT://k2:9092", "k1 Kafka, k2 Kafka"],
    ["REDIS_ADDR", "cache:6379,password=a,b", "cache Redis"],
    ["CART_SERVICE_ADDR", "dns:///cart:7070", "cart"],
    ["JAVA_OPTS", "-Xmx1g -Dspring.redis.host=cache", "cache Redis"],
    ["INSTANCE_CONNECTION_NAME", "my-project:us-central1:orders", "orders database"],
    ["OTEL_EXPORTER_OTLP_ENDPOINT", "http://collector:4317", "~collector"],
    ["SMTP_HOST", "relay", "~relay"],
    ["ES_HOST", "search-user:${PASSWORD}@elasticsearch:9200", "elasticsearch Elasticsearch"],
    ["REDIS_ADDR", "app:p@ss@cache:6379", "cache Redis"],
    ["ConnectionStrings__Redis", "redis:6379,password=P@ssw0rd99", "redis Redis"],
    ["ES_HOSTS", "es1:9200,user:pw@es2:9200", "es1 Elasticsearch"],
    ["FEED_URL", "wss://user:4821/ab/cd@broker", "broker"],
    ["WEBHOOK_DB_HOST", "pg.prod.internal", "pg.prod.internal database"],
    ["MONGODB_HOST_NAME", undefined, "(hidden) MongoDB"],
    ["API_HOST_NAME", "http://api.shop.svc:8080", "api.shop.svc"],
    ["WP_REST_ENDPOINT", "wp-json", "wp-json?"],
    ["TENANT_WEBHOOK_URL", "http://other:8000/hook", "other?"],
    ["FEED_URL", "wss://stream.example.com:9443/ws/btc@trade", "stream.example.com"],
    ["REDIS_HOST", "someredisserver", "(hidden) Redis"],
    ["VITE_API_URL", "http://api:8080", "api?"],
  ])("finds the address in %s=%s", (key, text, expected) => {
    expect(format(findAddressesInVariable({ key, text, at }))).toBe(expected);
  });

  it.each([
    ["CORS_ORIGINS", "http://web:3000"],
    ["FRONTEND_URL", "http://web:3000"],
    ["PUBLIC_URL", "http://web"],
    ["OAUTH_REDIRECT_URI", "http://web/callback"],
    ["KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://kafka:9092"],
    ["POSTGRES_DB", "orders"],
    ["DB_USER", "postgres"],
    ["DB_PASSWORD", "redis:6379"],
    ["OTEL_SERVICE_NAME", "cart"],
    ["DB_HOST", "localhost"],
    ["DATABASE_URL", "sqlite:///data/app.db"],
    ["DATABASE_URL", "postgres://app:two words@db/orders"],
    ["DB_DSN", "app:p@ss/word@/orders"],
    ["DB_URL", "admin:Xy@hunter3tail"],
    ["ES_HOST", "search-user:${PASSWORD}@elasticsearch"],
    ["HOST_NAME", "shop"],
    ["API_TOKEN", undefined],
  ])("finds none in %s=%s", (key, text) => {
    expect(findAddressesInVariable({ key, text, at })).toEqual([]);
  });
});

describe("addresses in commands", () => {
  it.each([
    [["sh", "-c", "until nc -z -w 2 db 5432; do sleep 1; done"], "db PostgreSQL"],
    [["sh", "-c", "until pg_isready -h postgres -U app; do sleep 1; done"], "postgres PostgreSQL"],
    [["sh", "-c", "until redis-cli -h cache ping; do echo waiting; done"], "cache Redis"],
    [["./wait-for-it.sh", "api:8080", "--", "serve"], "api"],
    [["--redis-addr", "cache:6379", "--listen=web:80"], "cache Redis"],
    [["--password", "db:5432"], ""],
  ])("reads %j", (words, expected) => {
    expect(format(findAddressesInCommand(words.map((text) => ({ text, at }))))).toBe(expected);
  });
});

describe("addresses in files", () => {
  it("follows nested keys, and gives each address its line", () => {
    const text =
      "spring:\n  redis:\n    host: cache\n  kafka:\n    bootstrap-servers:\n    - k1:9092\ncors:\n  url: http://web\n";
    const calls = findAddressesInFile({ key: "application.yaml", text, at });
    expect(format(calls)).toBe("cache Redis, k1 Kafka");
    expect(calls.map((call) => call.at.line)).toEqual([12, 15]);
  });

  it("takes the servers of an nginx upstream, and not its name", () => {
    const text =
      "upstream app {\n  server api:8080;\n}\nlocation / { proxy_pass http://app; }\n# proxy_pass http://old;\n";
    expect(format(findAddressesInFile({ key: "nginx.conf", text, at }))).toBe("api");
  });

  it("ignores the addresses of clients in a Keycloak realm", () => {
    const text = '{\n  "url": "http://web:8080"\n}';
    expect(format(findAddressesInFile({ key: "settings.json", text, at }))).toBe("web?");
    expect(findAddressesInFile({ key: "realm-export.json", text, at })).toEqual([]);
  });

  it("finds no address in long repetitive values", () => {
    for (const unit of ["a", "://", "a:", "host ", "-", ",", "@tcp(", "user ", " "]) {
      const line = unit.repeat(4000 / unit.length);
      expect(findAddressesInFile({ key: "a.conf", text: `url: ${line}\n${line}\n`.repeat(4), at })).toEqual([]);
    }
  });
});

describe("auxiliary roles", () => {
  it.each([
    ["dashboards", "grafana/grafana:11", "monitoring"],
    ["redis-exporter", "oliver006/redis_exporter", "monitoring"],
    ["admin", "dpage/pgadmin4", "adminTool"],
    ["loadgenerator", "acme/tools", "loadGenerator"],
    ["postgres-operator", "acme/postgres-operator", "controller"],
    ["kafka", "acme/cerebro_w_kafka", undefined],
    ["web", "acme/nginx-with-exporter", undefined],
    ["dashboard", "acme/dashboard", undefined],
    ["operator-portal", "acme/portal", undefined],
    ["otel-demo-cart", "ghcr.io/open-telemetry/demo:cart", undefined],
    ["controller", "registry.k8s.io/ingress-nginx/controller:v1.11", undefined],
  ])("classifies %s (%s) as %s", (name, image, role) => {
    expect(classifyAuxiliaryRole({ name, image })).toBe(role);
  });
});
