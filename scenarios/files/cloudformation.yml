AWSTemplateFormatVersion: "2010-09-09"
Description: A shop on Fargate behind a load balancer, with a PostgreSQL database.

Parameters:
  Environment:
    Type: String
    AllowedValues: [staging, production]
    Default: staging
  DatabasePassword:
    Type: String
    NoEcho: true
    Default: hunter2

Mappings:
  Sizes:
    staging: { Tasks: 1 }
    production: { Tasks: 3 }

Conditions:
  IsProduction: !Equals [!Ref Environment, production]

Resources:
  Vpc:
    Type: AWS::EC2::VPC
    Properties:
      CidrBlock: 10.0.0.0/16
  SubnetA:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: 10.0.0.0/24
      AvailabilityZone: !Select [0, !GetAZs ""]
  SubnetB:
    Type: AWS::EC2::Subnet
    Properties:
      VpcId: !Ref Vpc
      CidrBlock: 10.0.1.0/24
      AvailabilityZone: !Select [1, !GetAZs ""]

  Balancer:
    Type: AWS::ElasticLoadBalancingV2::LoadBalancer
    Properties:
      Subnets: [!Ref SubnetA, !Ref SubnetB]
  Listener:
    Type: AWS::ElasticLoadBalancingV2::Listener
    Properties:
      LoadBalancerArn: !Ref Balancer
      Port: 80
      Protocol: HTTP
      DefaultActions:
        - { Type: forward, TargetGroupArn: !Ref Targets }
  Targets:
    Type: AWS::ElasticLoadBalancingV2::TargetGroup
    Properties:
      VpcId: !Ref Vpc
      TargetType: ip
      Port: 8080
      Protocol: HTTP
      HealthCheckIntervalSeconds: 10

  Cluster:
    Type: AWS::ECS::Cluster
  Task:
    Type: AWS::ECS::TaskDefinition
    Properties:
      RequiresCompatibilities: [FARGATE]
      NetworkMode: awsvpc
      Cpu: 512
      Memory: 1024
      ContainerDefinitions:
        - Name: shop
          Image: example/shop:1.4
          PortMappings: [{ ContainerPort: 8080 }]
          Environment:
            - Name: DATABASE_URL
              Value: !Sub postgres://shop:${DatabasePassword}@${Database.Endpoint.Address}/shop
  Shop:
    Type: AWS::ECS::Service
    DependsOn: Listener
    Properties:
      Cluster: !Ref Cluster
      LaunchType: FARGATE
      TaskDefinition: !Ref Task
      DesiredCount: !FindInMap [Sizes, !Ref Environment, Tasks]
      NetworkConfiguration:
        AwsvpcConfiguration:
          Subnets: [!Ref SubnetA, !Ref SubnetB]
      LoadBalancers:
        - { ContainerName: shop, ContainerPort: 8080, TargetGroupArn: !Ref Targets }

  DatabaseSubnets:
    Type: AWS::RDS::DBSubnetGroup
    Properties:
      DBSubnetGroupDescription: The shop's subnets
      SubnetIds: [!Ref SubnetA, !Ref SubnetB]
  Database:
    Type: AWS::RDS::DBInstance
    Properties:
      Engine: postgres
      DBInstanceClass: db.t4g.medium
      AllocatedStorage: 50
      DBSubnetGroupName: !Ref DatabaseSubnets
      MasterUsername: shop
      MasterUserPassword: !Ref DatabasePassword
      MultiAZ: !If [IsProduction, true, false]
