provider "aws" {
  region = "eu-west-1"
}

variable "multi_az" {
  type    = bool
  default = false
}

module "vpc" {
  source          = "terraform-aws-modules/vpc/aws"
  azs             = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
  private_subnets = ["10.0.1.0/24", "10.0.2.0/24", "10.0.3.0/24"]
}

module "eks" {
  source     = "terraform-aws-modules/eks/aws"
  subnet_ids = module.vpc.private_subnets
  eks_managed_node_groups = {
    default = { instance_types = ["m6i.large"], min_size = 3, desired_size = 3, max_size = 6 }
  }
}

resource "aws_db_instance" "orders" {
  identifier              = "orders"
  engine                  = "postgres"
  instance_class          = "db.m6i.large"
  multi_az                = var.multi_az
  backup_retention_period = 7
}
