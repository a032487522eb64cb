/** Converts a header to lowercase words: `Start Time (UTC)` and `startTimeUTC` become "start time utc". */
export const normalizeColumnHeader = (name: string): string =>
  name
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .replace(/(?<=[a-z])(?=[A-Z])/g, " ")
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, " ")
    .trim();

/** The header that serves as the end of a closed incident if no column is named so. PagerDuty exports have no other. */
export const LAST_STATUS_CHANGE_HEADER_PATTERN = /^last status change (on|at)$/;
export const HOST_COLUMN_HEADER_PATTERN =
  /^(node|host|server|machine|device|instance|asset|equipment) ?(id|name|num)?$/;

/** Header patterns for each column role, the likeliest first. */
export const OUTAGE_COLUMN_HEADER_PATTERNS = {
  start: [
    /^scheduled for$/,
    /\b(start\w*|beg[iau]n\w*|(time)?from|since|von|anfang|debut|inicio|inizio|desde)\b/,
    /\b(down|offline|fail\w*|lost|disconnect\w*|occurr\w+|onset)\b/,
    /\b(open\w*|detect\w*|trigger\w*|creat\w+|report\w*|raised|first seen)\b/,
    /^((incident|outage|event) )?(date|day|time|when|ts\b|datum|zeit|uhrzeit|fecha|data\b|hora|heure)/,
  ],
  end: [
    /\b(end(s|e|ed|time|date)?|stop(ped)?|finish\w*|bis|fin|fim|fine|hasta)\b|^((time)?to|until)\b|\bto$/,
    /\b(restor\w+|recover\w*|up|online|back|reconnect\w*|mitigated|fixed|repaired)\b/,
    /\b(resol\w+|clear\w*|complet\w+)\b/,
    /\b(close\w*|until)\b/,
    LAST_STATUS_CHANGE_HEADER_PATTERN,
  ],
  length: [
    /\b(down ?time|time down|ausfallzeit)\b/,
    /\b(dura[tc]\w+|length|lasted|elapsed|\w*dauer|duree)\b/,
    /\b(m?ttr|to (resol|re[cps])\w+|(resolution|repair|recovery) (time|minutes|hours))\b/,
    /^((outage|down|offline|total) )?(seconds|minutes|mins|hours)( (down|offline|lost))?$/,
  ],
  service: [
    /^((attributes|affected|impacted) )?(service|component|monitor|check|system|site|app|application|product|dienst|servicio)s?( (name|summary|affected))?$/,
    HOST_COLUMN_HEADER_PATTERN,
    /^(attributes )?((service|monitor|site) (id|url)|provider|vendor|url|target|endpoint)( name)?$/,
  ],
  state: [/^((attributes|event|incident|current) )?(status|state|event|type)$/],
  impact: [
    /^((attributes|incident|customer|business) )?(impact|severity|sev)( (level|name|label))?$/,
    /^(criticality|schweregrad|auswirkung|severite|gravite|severidad|gravedad|impacto)$/,
    /^((attributes|incident|fields) )?(priority|prio|prioritat|priorite|prioridad)( (level|name|summary))?$/,
  ],
  planned: [/^(is )?(planned|scheduled|maintenance|geplant|(planned|scheduled) maintenance)$/],
  cause: [
    /\b(cause|reason|category|type|kind|ursache|grund|causa|motivo)\b/,
    /\b(title|summary|subject|desc|description|notes?|comments?|what|details|error|labels)\b|^(name|incident|issue|event)$/,
  ],
} as const;

/** The headers of a column whose cells name a cause, the likeliest first. */
export const CAUSE_HEADER_PATTERNS = [/\b(cause|reason|ursache|grund|causa|motivo)\b/, /\bcategory\b/];

/** Matches a status cell that means up. */
export const UP_STATUS_PATTERN =
  /^(up|on[ -]?line|ok|operational|available|healthy|(re)?connected|restored|recovered|started|paused|resumed)\.?$/i;
export const DOWN_STATUS_PATTERN =
  /^(down|off[ -]?line|unavailable|unreachable|unhealthy|critical|disconnected|((major|partial|full)[ _-]?)?outage|fail(ed|ure)?)\.?$/i;
export const OPEN_INCIDENT_STATUS_PATTERN =
  /^((still )?(open|down)|ongoing|now|present|active|unresolved|investigating|identified|monitoring|verifying|in.?progress|triggered|acknowledged)\.?$/i;
export const CLOSED_INCIDENT_STATUS_PATTERN = /^(resolved|closed|completed|post.?mortem|done|fixed)\.?$/i;
export const NOT_STARTED_STATUS_PATTERN = /^(scheduled|upcoming|cancell?ed)\.?$/i;
export const PLANNED_MAINTENANCE_PATTERN =
  /(?<!\b(un|not|non|nicht)[ _-])\b(planned(_\w+)?|geplante?|scheduled.{0,30}(maintenance|downtime|upgrade))\b|^(under[ _-])?(maintenance|wartung)([ _-]window)?\.?$|^scheduled$/i;
export const AFFIRMATIVE_CELL_PATTERN =
  /^(y|yes|t|true|1|x|✓|✔|j|ja|wahr|oui|vrai|s[ií]|sim|planned|scheduled|maintenance|geplant)\.?$/i;
export const NEGATIVE_ANSWER_CELL_PATTERN =
  /^(|-|n|no|f|false|0|nein|falsch|non|faux|não|nee|un(planned|scheduled)|ungeplant)\.?$/i;

/** Whether a cell is meant to hold a time. Programs write year 0 or 1 for "none", and people add a total below. */
export const looksLikeTimeCell = (cell: string): boolean => /\d/.test(cell) && !/^(000[01]-|total|sum)/i.test(cell);
