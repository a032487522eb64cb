import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import type { TranslatedAttributes } from "../terraform/translatedResource.js";

/** A resource that is part of another in CloudFormation, or that the SAM transform adds. */
export interface ImpliedResource {
  readonly id: string;
  readonly type: string;
  readonly at: SourceLocation;
  readonly attributes: TranslatedAttributes;
  /** What the template calls the attributes that refer to other resources. */
  readonly otherNames?: Readonly<Record<string, string>>;
}

/** Writes the marker for the resource with a logical ID. */
type Refer = (id: string) => string;

/** SAM's API events, each with the API that it uses unless it names one. */
const API_EVENTS = new Map([
  [
    "Api",
    {
      property: "RestApiId",
      api: { id: "ServerlessRestApi", type: "aws_api_gateway_rest_api" },
      integration: { type: "aws_api_gateway_integration", api: "rest_api_id", uri: "uri" },
    },
  ],
  [
    "HttpApi",
    {
      property: "ApiId",
      api: { id: "ServerlessHttpApi", type: "aws_apigatewayv2_api" },
      integration: { type: "aws_apigatewayv2_integration", api: "api_id", uri: "integration_uri" },
    },
  ],
]);

function listEventResources(functionId: string, event: YamlConfigNode, refer: Refer): ImpliedResource[] {
  const id = `${functionId}.${event.key}`;
  const { at } = event;
  const properties = event.get("Properties");
  const route = API_EVENTS.get(event.get("Type").text ?? "");
  const function_name = refer(functionId);
  const label = `event ${event.key}`;
  if (route) {
    const { type, api, uri } = route.integration;
    const request = `${properties.get("Method").text?.toUpperCase() ?? "ANY"} ${properties.get("Path").text}`;
    const named = properties.get(route.property);
    // SAM also accepts a bare logical ID.
    const target =
      named.text === undefined ? refer(route.api.id) : /^\w+$/.test(named.text) ? refer(named.text) : named;
    const integration = {
      id,
      type,
      at,
      attributes: { [api]: target, [uri]: function_name },
      otherNames: { [uri]: /^[A-Z]{3,7} \/[\w{}+./-]{0,80}$/.test(request) ? request : label },
    };
    return named.exists ? [integration] : [{ ...route.api, at, attributes: {} }, integration];
  }
  const polled = [properties.get("Queue"), properties.get("Stream")].find(({ exists }) => exists);
  if (polled)
    return [
      {
        id,
        type: "aws_lambda_event_source_mapping",
        at,
        attributes: { function_name, event_source_arn: polled },
        otherNames: { event_source_arn: label },
      },
    ];
  const type = event.get("Type").text ?? "";
  if (REQUEST_EVENT.test(type))
    return [{ id, type: "aws_lambda_request_event", at, attributes: { function_name, event: `${type} event` } }];
  const source_arn = [properties.get("Topic"), properties.get("Bucket")].find(({ exists }) => exists);
  // Any other event, even of an unknown type, makes its function background work, as EventBridge does.
  const attributes = {
    function_name,
    source_arn,
    principal: "events.amazonaws.com",
    schedule_expression: properties.get("Schedule"),
  };
  return [{ id, type: "aws_lambda_permission", at, attributes }];
}

/** Events that users or their devices send, through a service that hasim has no model for. */
const REQUEST_EVENT = /^(?:IoTRule|AlexaSkill|Cognito)$/;

/** Lists the resources that a resource implies, given its evaluated properties. */
export function listImpliedResources(
  id: string,
  type: string,
  properties: YamlConfigNode,
  refer: Refer,
): ImpliedResource[] {
  if (type === "ElasticLoadBalancingV2::TargetGroup")
    return properties.get("Targets").items.map((target, i) => ({
      id: `${id}.Target${i + 1}`,
      type: "aws_lb_target_group_attachment",
      at: target.at,
      attributes: { target_group_arn: refer(id), target_id: target.get("Id") },
    }));
  if (type !== "Serverless::Function") return [];
  const url = properties.get("FunctionUrlConfig");
  const policies = properties.get("Policies");
  const attributes = { function_name: refer(id), authorization_type: url.get("AuthType") };
  return [
    { id: `${id}Role`, type: "aws_iam_role", at: policies.at, attributes: { inline_policy: [{ policy: policies }] } },
    ...(url.exists ? [{ id: `${id}Url`, type: "aws_lambda_function_url", at: url.at, attributes }] : []),
    ...properties.get("Events").entries.flatMap((event) => listEventResources(id, event, refer)),
  ];
}
