import type { ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import type { CalledAddress } from "../../model/importedService.js";
import { getFileName } from "../../model/paths.js";

/** The files in which package managers list a program's libraries. */
export const PACKAGE_FILE =
  /^(?:package\.json|requirements\.txt|pyproject\.toml|Pipfile|go\.mod|pom\.xml|build\.gradle(?:\.kts)?|Gemfile|mix\.exs|[\w.-]+\.csproj)$/;

/** Stands for a database that runs inside the program. */
export const EMBEDDED_DATABASE = "embedded";

/** Patterns for the lower-case names of client libraries, by the name of their kind of store. */
const LIBRARIES = Object.entries({
  PostgreSQL: `pg pg-promise postgres postgresql r2dbc-postgresql quarkus-jdbc-postgresql psycopg2?(?:-binary)? asyncpg postgrex
    lib/pq jackc/pgx gorm.io/driver/postgres npgsql(?:.entityframeworkcore.postgresql)?`,
  MySQL: `mysql2? mariadb pymysql mysqlclient aiomysql mysql-connector-(?:j|java|python) mariadb-java-client go-sql-driver/mysql
    gorm.io/driver/mysql mysqlconnector pomelo.entityframeworkcore.mysql`,
  "SQL Server": "mssql mssql-jdbc pymssql microsoft.entityframeworkcore.sqlserver",
  MongoDB: `mongodb mongoose pymongo motor mongoengine mongoid go.mongodb.org/mongo-driver mongodb.driver
    spring-boot-starter-data-mongodb(?:-reactive)?`,
  Redis: `redis ioredis bullmq django-redis sidekiq jedis redis/go-redis go-redis/redis stackexchange.redis
    spring-boot-starter-data-redis(?:-reactive)?`,
  RabbitMQ: "amqplib pika aio-pika bunny rabbitmq/amqp091-go streadway/amqp rabbitmq.client spring-boot-starter-amqp",
  Kafka: "kafkajs kafka-python aiokafka confluent.kafka segmentio/kafka-go spring-kafka kafka-clients",
  [EMBEDDED_DATABASE]: String.raw`[\w./-]*sqlite[\w-]* h2 hsqldb`,
}).map(([store, names]) => ({ store, pattern: new RegExp(`^(?:${names.split(/\s+/).join("|")})$`) }));

/** The kinds of store whose client libraries are recognized. */
export const STORES_WITH_LIBRARIES: ReadonlySet<string> = new Set(LIBRARIES.map(({ store }) => store));

/** For each package manager: its file, the parts of it that production does not use, and a line that names a library. */
const SYNTAXES: readonly (readonly [file: RegExp, unused: RegExp, library: RegExp])[] = [
  [/\.json$/, /"(?!dependencies")\w{1,40}": {0,4}\{[^{}]*\}/g, /^"([\w.-]+)" ?: *"/],
  [
    /^pom\.xml/,
    /<!--[\s\S]*?(?:-->|$)|<(dependencyManagement|exclusions|build)>[\s\S]*?(?:<\/\1>|$)|<artifactId>(?:(?!<artifactId>)[\s\S]){0,300}<scope>test</g,
    /<artifactId>([\w.-]+)</,
  ],
  [/csproj$/, /<!--[\s\S]*?(?:-->|$)/g, /^<PackageReference Include="([\w.-]+)"/],
  [
    /^build\.gradle/,
    /^ {0,8}\/\*[\s\S]*?(?:\*\/|(?![\s\S]))/gm,
    /^(?:implementation|runtimeOnly|runtime|compile|api)[ (]+["'][\w.-]+:([\w.-]+)/,
  ],
  [/go\.mod/, /^.*\/\/ indirect/gm, /^(?:require )?(?:github\.com\/)?([\w./-]+?)(?:\/v\d+)? v\d/],
  [
    /Gemfile/,
    /^group (?!.*production)[\s\S]*?(?:^end|(?![\s\S]))|^.*groups?: (?!.{0,80}production)/gm,
    /^gem ["']([\w-]+)/,
  ],
  [/mix/, /^.*only:/gm, /^\{:(\w+),/],
  [/txt$/, /#.*/g, /^([\w.-]+)/],
  [
    /toml$|Pipfile/,
    /^\[(?!(?:project|packages|tool\.poetry\.dependencies)\])[\s\S]*?(?=^\[|(?![\s\S]))|#.*|^description.*|^keywords[^\]]*|\bextras ?=[^\]]*/gm,
    /^["']?([\w.-]+)/,
  ],
];

/** Only this many characters of an entry are searched for a name. */
const MAX_ENTRY_LENGTH = 300;

/** Lists the stores that a program has client libraries for. Libraries for development and tests do not count. */
export function listClientLibraries({ file, text }: ImportedTextFile): CalledAddress[] {
  const [, unused, library] = SYNTAXES.find(([name]) => name.test(getFileName(file)))!;
  // These can list several libraries on one line.
  const isInline = /\.(?:json|toml)$/.test(file);
  return text
    .replace(unused, (part) => part.replace(/.+/g, ""))
    .split("\n")
    .flatMap((line, i) =>
      (isInline ? line.split(/,|[:=] ?[[{]/) : [line]).flatMap((entry) => {
        const name = library.exec(entry.trim().slice(0, MAX_ENTRY_LENGTH))?.[1];
        const store = name && LIBRARIES.find(({ pattern }) => pattern.test(name.toLowerCase()))?.store;
        return store
          ? { store, at: { file, line: i + 1 }, basis: { kind: "reference" } as const, origin: `the library ${name}` }
          : [];
      }),
    );
}
