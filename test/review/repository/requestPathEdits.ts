// Small systems that users reach through an entry point and ports, with edits that break that path and edits that do not.

export type Files = Record<string, string>;

/** What the gate must say of an edit. */
type Outcome = "missed" | "inconclusive" | "passes";

/** Replaces a text in a file. Without the texts it deletes the file, and with an empty `from` it appends. */
type Step = readonly [file: string, from?: string | RegExp, to?: string];

export type PathEdit = readonly [title: string, outcome: Outcome, ...steps: Step[]];

export function applyEdit(files: Files, [title, , ...steps]: PathEdit): Files {
  const result = { ...files };
  for (const [file, from, to = ""] of steps) {
    const old = result[file];
    if (from === undefined) delete result[file];
    else result[file] = from === "" ? (old ?? "") + to : old!.replace(from, to);
    if (result[file] === old) throw new Error(`"${title}" does not change ${file}`);
  }
  return result;
}

const deployment = (name: string, container: string, image = name): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: 3
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}, tier: app}}
    spec:
      containers:
        - {name: app, image: shop/${image}, ${container}}
`;

const service = (name: string, port: string, more = ""): string => `---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {${more}selector: {app: ${name}, tier: app}, ports: [{name: main, ${port}}]}
`;

const ingress = (name: string, backend: string): string => `---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: ${name}}
spec:
  rules: [{host: ${name}.example.org, http: {paths: [{path: /, backend: {service: {name: ${backend}, port: {number: 80}}}}]}}]
`;

const ROUTE = `apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec: {parentRefs: [{name: edge, sectionName: https}], rules: [{backendRefs: [{name: web, port: 80}]}]}
`;

const GATEWAY = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: edge}
spec: {gatewayClassName: cloud, listeners: [{name: http, port: 80}, {name: https, port: 443}]}
`;

const WEB = `ports: [{name: http, containerPort: 3000}], env: [{name: API_URL, value: "http://api:8080"},
          {name: TAX_HOST, value: tax}, {name: TAX_PORT, value: "7000"}]`;

const KUBERNETES: Files = {
  "ingress.yaml": ingress("shop", "web"),
  "web.yaml": deployment("web", WEB) + service("web", "port: 80, targetPort: http"),
  "api.yaml":
    deployment("api", "ports: [{containerPort: 9000}, {containerPort: 9100}]") +
    service("api", "port: 8080, targetPort: 9000"),
  "tax.yaml": deployment("tax", "env: []") + service("tax", "port: 7000, targetPort: 7001"),
};

const setType = (file: string, type: string): Step => [file, "spec: {selector", `spec: {type: ${type}, selector`];

const KUBERNETES_EDITS: readonly PathEdit[] = [
  ["a Service's port changes without its caller", "missed", ["api.yaml", "port: 8080", "port: 8081"]],
  ["a targetPort becomes a number that the pod lacks", "missed", ["api.yaml", "targetPort: 9000", "targetPort: 9001"]],
  ["a targetPort becomes a name that the pod lacks", "missed", ["api.yaml", "targetPort: 9000", "targetPort: grpc"]],
  ["the only Ingress is deleted", "missed", ["ingress.yaml"]],
  ["a targetPort is removed", "missed", ["api.yaml", ", targetPort: 9000"]],
  ["a container's port moves", "missed", ["api.yaml", "containerPort: 9000", "containerPort: 9001"]],
  ["a container's port is renamed", "missed", ["web.yaml", "name: http", "name: www"]],
  ["a Service becomes UDP", "missed", ["api.yaml", "port: 8080", "protocol: UDP, port: 8080"]],
  ["a caller's port changes", "missed", ["web.yaml", "api:8080", "api:9000"]],
  ["a caller's port is dropped", "missed", ["web.yaml", "api:8080", "api"]],
  ["a caller's port variable changes", "missed", ["web.yaml", '"7000"', '"7001"']],
  ["a Service becomes headless", "missed", ["api.yaml", "spec: {selector", "spec: {clusterIP: None, selector"]],
  ["a Service is renamed without its caller", "missed", ["api.yaml", /(?<=Service\n.*)api/, "api-svc"]],
  ["a Service is renamed without its Ingress", "missed", ["web.yaml", /(?<=Service\n.*)web/, "web-svc"]],
  ["a selector matches no pod", "missed", ["web.yaml", "tier: app}, ports", "tier: front}, ports"]],
  ["an Ingress names another Service", "missed", ["ingress.yaml", "name: web", "name: www"]],
  ["an Ingress names another port", "missed", ["ingress.yaml", "number: 80", "number: 3000"]],
  ["an Ingress names a port of the pod", "missed", ["ingress.yaml", "number: 80", "name: http"]],
  [
    "a new Service lacks its caller's port",
    "missed",
    ["web.yaml", "env: [", 'env: [{name: PAY_URL, value: "http://pay:81"}, '],
    ["pay.yaml", "", deployment("pay", "env: []") + service("pay", "port: 80")],
  ],
  ["the targetPort of a pod without ports changes", "inconclusive", ["tax.yaml", "7001", "7002"]],
  [
    "a targetPort becomes another port of the pod",
    "inconclusive",
    ["api.yaml", "targetPort: 9000", "targetPort: 9100"],
  ],
  ["a targetPort becomes a placeholder", "inconclusive", ["api.yaml", "targetPort: 9000", "targetPort: $PORT"]],
  ["only a node port remains", "inconclusive", ["ingress.yaml"], setType("web.yaml", "NodePort")],
  [
    "the Ingress leads to a back end",
    "inconclusive",
    ["ingress.yaml", /name: web.*80/, "name: api, port: {number: 8080"],
  ],
  ["a port changes with its caller", "passes", ["api.yaml", "8080", "8081"], ["web.yaml", "8080", "8081"]],
  ["a port changes with its variable", "passes", ["tax.yaml", "7000", "7005"], ["web.yaml", "7000", "7005"]],
  ["a port changes with its Ingress", "passes", ["web.yaml", "port: 80,", "port: 81,"], ["ingress.yaml", "80", "81"]],
  ["a container's port moves with its targetPort", "passes", ["api.yaml", /9000/g, "9001"]],
  ["a named port is renumbered", "passes", ["web.yaml", "3000", "3001"]],
  ["an Ingress uses the name of its port", "passes", ["ingress.yaml", "number: 80", "name: main"]],
  ["an Ingress is renamed", "passes", ["ingress.yaml", /shop/g, "store"]],
  ["a service is renamed", "passes", ["api.yaml", /\bapi\b/g, "orders"], ["web.yaml", "//api", "//orders"]],
  ["a pod declares a port for metrics", "passes", ["tax.yaml", "env: []", "ports: [{containerPort: 9100}]"]],
  ["a pod stops declaring its ports", "passes", ["api.yaml", /ports: \[\{containerPort.*\]/, "env: []"]],
  ["a load balancer replaces the Ingress", "passes", ["ingress.yaml"], setType("web.yaml", "LoadBalancer")],
  ["a route replaces the Ingress", "passes", ["ingress.yaml"], ["route.yaml", "", ROUTE]],
  [
    "a copy takes over",
    "passes",
    ["green.yaml", "", deployment("web-green", WEB, "web")],
    ["web.yaml", "{selector: {app: web", "{selector: {app: web-green"],
  ],
];

const { "ingress.yaml": _, ...UNPUBLISHED } = KUBERNETES;

const BLOG = deployment("blog", "env: []") + service("blog", "port: 80");

const COMPOSE: Files = {
  "compose.yaml": `services:
  web:
    image: shop/web
    restart: always
    ports: ["80:3000", "9229:9229"]
    environment: {API_URL: "http://api:8080", PORT: 3000}
  api:
    image: shop/api
    restart: always
    expose: [8080]
    ports: ["8081:8080"]
`,
};

const inCompose = (from: string | RegExp, to = ""): Step => ["compose.yaml", from, to];

const COMPOSE_EDITS: readonly PathEdit[] = [
  ["all published ports are removed", "missed", inCompose(/ {4}ports.*\n/g)],
  ["the entry point's ports are removed", "missed", inCompose(/ {4}ports.*\n/)],
  ["a caller uses the published port", "missed", inCompose("api:8080", "api:8081")],
  ["a container moves to another port", "missed", inCompose("[8080]", "[8090]"), inCompose("8081:8080", "8081:8090")],
  ["a port leads to another container port", "inconclusive", inCompose("80:3000", "80:3001")],
  ["PORT changes without the mapping", "inconclusive", inCompose("PORT: 3000", "PORT: 3001")],
  ["only the debugger's port remains", "inconclusive", inCompose('"80:3000", ')],
  ["the ports are bound to localhost", "inconclusive", inCompose(/"(?=80:|9229:)/g, '"127.0.0.1:')],
  ["the debugger's port is removed", "passes", inCompose(', "9229:9229"')],
  ["a back end is no longer published", "passes", inCompose('    ports: ["8081:8080"]\n')],
  ["PORT changes with the mapping", "passes", inCompose(/3000/g, "3001")],
  ["a port changes with its caller", "passes", inCompose(/8080/g, "8090")],
  ["the site leaves port 80", "inconclusive", inCompose("80:3000", "8000:3000")],
  ["a back end's port on the host changes", "passes", inCompose("8081:", "8082:")],
  ["a port is written in the long syntax", "passes", inCompose('"80:3000"', "{target: 3000, published: 80}")],
];

const TRAEFIK: Files = {
  "compose.yaml": `services:
  proxy: {image: traefik, restart: always, ports: ["443:443"]}
  web:
    image: shop/web
    restart: always
    expose: [3000]
    labels: [traefik.enable=true, traefik.http.services.web.loadbalancer.server.port=3000]
`,
};

const BALANCER = `resource "aws_lb" "front" { security_groups = [aws_security_group.front.id] }
resource "aws_security_group" "front" {}
resource "aws_lb_target_group" "web" { port = 8080 }
`;

const LISTENER = `resource "aws_lb_listener" "front" {
  load_balancer_arn = aws_lb.front.arn
  port = 443
  default_action { target_group_arn = aws_lb_target_group.web.arn }
}
`;

const JOINS_GROUP = "  target_group_arns = [aws_lb_target_group.web.arn]\n";

const AUTO_SCALING: Files = {
  "lb.tf": BALANCER,
  "listener.tf": LISTENER,
  "web.tf": `resource "aws_security_group" "web" {
  ingress {
    from_port = 8080
    security_groups = [aws_security_group.front.id]
  }
}
resource "aws_launch_template" "web" { vpc_security_group_ids = [aws_security_group.web.id] }
resource "aws_autoscaling_group" "web" {
  min_size = 2
  availability_zones = ["us-east-1a", "us-east-1b"]
  launch_template { id = aws_launch_template.web.id }
${JOINS_GROUP}}
`,
};

const ATTACHMENT = `resource "aws_autoscaling_attachment" "web" {
  autoscaling_group_name = aws_autoscaling_group.web.id
  lb_target_group_arn = aws_lb_target_group.web.arn
}
`;

const attachInstance = (name: string): string => `resource "aws_lb_target_group_attachment" "${name}" {
  target_group_arn = aws_lb_target_group.web.arn
  target_id = aws_instance.${name}.id
}
`;

const ECS: Files = {
  "lb.tf": BALANCER,
  "listener.tf": LISTENER,
  "web.tf": `resource "aws_ecs_task_definition" "web" {
  container_definitions = jsonencode([{ name = "web", image = "shop/web", portMappings = [{ containerPort = 3000 }] }])
}
resource "aws_ecs_service" "web" {
  launch_type = "FARGATE"
  desired_count = 3
  task_definition = aws_ecs_task_definition.web.arn
  load_balancer {
    target_group_arn = aws_lb_target_group.web.arn
    container_port = 3000
  }
}
`,
};

/** The load balancer also has a rule for a second service, which the first calls directly. */
const TWO_ECS_SERVICES: Files = {
  ...ECS,
  "web.tf": ECS["web.tf"]!.replace("portMappings", 'environment = [{ name = "API_URL", value = "http://api" }], $&'),
  "api.tf": ECS["web.tf"]!.replaceAll("web", "api").replace(
    "  launch_type",
    '  service_connect_configuration {\n    service { discovery_name = "api" }\n  }\n$&',
  ),
  "rule.tf": `resource "aws_lb_target_group" "api" {}
resource "aws_lb_listener_rule" "api" {
  listener_arn = aws_lb_listener.front.arn
  action { target_group_arn = aws_lb_target_group.api.arn }
}
`,
};

const CLOUDFORMATION: Files = {
  "stack.yaml": `AWSTemplateFormatVersion: "2010-09-09"
Resources:
  Front: {Type: "AWS::ElasticLoadBalancingV2::LoadBalancer"}
  Group: {Type: "AWS::ElasticLoadBalancingV2::TargetGroup", Properties: {Port: 80}}
  Listener: {Type: "AWS::ElasticLoadBalancingV2::Listener", Properties: {LoadBalancerArn: !Ref Front, DefaultActions: [{TargetGroupArn: !Ref Group}]}}
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties: {ContainerDefinitions: [{Name: web, Image: shop/web, PortMappings: [{ContainerPort: 3000}]}]}
  Web:
    Type: AWS::ECS::Service
    Properties:
      LaunchType: FARGATE
      DesiredCount: 3
      TaskDefinition: !Ref Task
      LoadBalancers: [{TargetGroupArn: !Ref Group, ContainerPort: 3000}]
`,
};

/** Each system, with the edits to it. */
export const PATH_EDITS: Readonly<Record<string, readonly [files: Files, edits: readonly PathEdit[]]>> = {
  "an Ingress": [KUBERNETES, KUBERNETES_EDITS],
  "several Ingresses": [
    { ...KUBERNETES, "second.yaml": ingress("www", "web"), "blog.yaml": BLOG, "news.yaml": ingress("news", "blog") },
    [
      ["one of two breaks", "missed", ["second.yaml", "80", "81"]],
      ["a site loses its only one", "missed", ["news.yaml"]],
      ["a site is removed without it", "missed", ["blog.yaml"]],
      ["a site is removed with it, but not its back ends", "missed", ["web.yaml"], ["ingress.yaml"], ["second.yaml"]],
      ["one of two is removed", "passes", ["ingress.yaml"]],
      ["a site is removed with it", "missed", ["blog.yaml"], ["news.yaml"]],
    ],
  ],
  "a service that nothing is seen to call": [
    { ...KUBERNETES, "basket.yaml": deployment("basket", "env: []") + service("basket", "port: 80") },
    [["its targetPort breaks", "inconclusive", ["basket.yaml", "port: 80", "port: 80, targetPort: http"]]],
  ],
  "a Gateway": [
    { ...UNPUBLISHED, "route.yaml": ROUTE, "gateway.yaml": GATEWAY },
    [
      ["the route names another port", "missed", ["route.yaml", "port: 80", "port: 81"]],
      ["the route's listener is removed", "missed", ["gateway.yaml", ", {name: https, port: 443}"]],
      ["the Gateway is deleted", "inconclusive", ["gateway.yaml"]],
      ["another listener is removed", "passes", ["gateway.yaml", "{name: http, port: 80}, "]],
    ],
  ],
  "LoadBalancer Services": [
    applyEdit(UNPUBLISHED, ["", "passes", setType("web.yaml", "LoadBalancer"), setType("api.yaml", "LoadBalancer")]),
    [
      ["the only way in becomes a ClusterIP", "missed", ["web.yaml", "LoadBalancer", "ClusterIP"]],
      ["its targetPort breaks", "missed", ["web.yaml", "targetPort: http", "targetPort: 80"]],
      ["it leaves port 80", "inconclusive", ["web.yaml", "port: 80,", "port: 81,"]],
      ["a back end becomes a ClusterIP", "passes", ["api.yaml", "LoadBalancer", "ClusterIP"]],
    ],
  ],
  "an address without a port": [
    applyEdit(KUBERNETES, ["", "passes", ["web.yaml", ', {name: TAX_PORT, value: "7000"}']]),
    [
      ["a targetPort breaks", "missed", ["tax.yaml", "targetPort: 7001", "targetPort: grpc"]],
      ["the Service's port changes", "inconclusive", ["tax.yaml", "7000", "7005"]],
      ["the Service gets another port", "passes", ["tax.yaml", "7001}", "7001}, {name: more, port: 7005}"]],
    ],
  ],
  "published ports": [COMPOSE, COMPOSE_EDITS],
  "one published port": [
    { "compose.yaml": 'services:\n  web: {image: shop/web, restart: always, ports: ["8000:8000"]}\n' },
    [["it is removed", "missed", inCompose(', ports: ["8000:8000"]')]],
  ],
  Traefik: [
    TRAEFIK,
    [
      ["the proxy's port is removed", "missed", inCompose(', ports: ["443:443"]')],
      ["the route is turned off", "missed", inCompose("enable=true", "enable=false")],
      ["the route leads to another port", "missed", inCompose("port=3000", "port=3001")],
      ["the proxy is removed", "inconclusive", inCompose(/ {2}proxy.*\n/)],
      ["the port changes with the route", "passes", inCompose(/3000/g, "3001")],
    ],
  ],
  "an Auto Scaling group": [
    AUTO_SCALING,
    [
      ["target_group_arns is removed", "missed", ["web.tf", JOINS_GROUP]],
      ["the listener is removed", "missed", ["listener.tf"]],
      ["the listener only redirects", "missed", ["listener.tf", /target_group_arn = \S+/, 'type = "redirect"']],
      [
        "the load balancer becomes internal",
        "missed",
        ["lb.tf", "{ security_groups = [aws_security_group.front.id] }", "{ internal = true }"],
      ],
      ["it joins a group from elsewhere", "inconclusive", ["web.tf", "aws_lb_target_group.web.arn", '"arn:aws:x"']],
      ["the group's port changes", "inconclusive", ["lb.tf", "8080", "8081"]],
      ["an attachment takes over", "passes", ["web.tf", JOINS_GROUP], ["attach.tf", "", ATTACHMENT]],
      [
        "the group is renamed",
        "passes",
        ["lb.tf", '"web"', '"www"'],
        ["listener.tf", ".web.", ".www."],
        ["web.tf", "target_group.web.", "target_group.www."],
      ],
    ],
  ],
  "attached instances": [
    {
      "lb.tf": BALANCER,
      "listener.tf": LISTENER,
      "web.tf": 'resource "aws_instance" "a" {}\nresource "aws_instance" "b" {}\n',
      "attach.tf": ["a", "b"].map(attachInstance).join(""),
    },
    [
      ["the attachments are removed", "missed", ["attach.tf"]],
      ["the load balancer is removed", "missed", ["attach.tf"], ["listener.tf"], ["lb.tf"]],
    ],
  ],
  "an ECS service": [
    ECS,
    [
      ["load_balancer is removed", "missed", ["web.tf", /load_balancer \{[^}]*\}/]],
      ["container_port changes", "missed", ["web.tf", "container_port = 3000", "container_port = 3001"]],
      ["the listener leaves port 443", "inconclusive", ["listener.tf", "443", "8443"]],
      ["container_port changes with the task", "passes", ["web.tf", /3000/g, "3001"]],
      ["the group's port changes", "passes", ["lb.tf", "8080", "8081"]],
    ],
  ],
  "two ECS services": [
    TWO_ECS_SERVICES,
    [
      ["a rule is left without targets", "missed", ["api.tf", /load_balancer \{[^}]*\}/]],
      ["a back end is no longer published", "passes", ["api.tf", /load_balancer \{[^}]*\}/], ["rule.tf"]],
    ],
  ],
  CloudFormation: [
    CLOUDFORMATION,
    [
      ["LoadBalancers is removed", "missed", ["stack.yaml", / +LoadBalancers.*\n/]],
      ["the listener is removed", "missed", ["stack.yaml", / +Listener:.*\n/]],
      ["the task's port changes", "missed", ["stack.yaml", "3000", "3001"]],
      ["both ports change", "passes", ["stack.yaml", /3000/g, "3001"]],
    ],
  ],
};
