"""Python reads this at its start, with its folder on PYTHONPATH: what moto's server lacks of what is asked for here."""

import functools
import json

try:
    from moto.applicationautoscaling.models import ApplicationAutoscalingBackend as Targets
    from moto.applicationautoscaling.responses import ApplicationAutoScalingResponse as Scaling
    from moto.codebuild import responses as codebuild
    from moto.codepipeline.models import CodePipeline
    from moto.ecs.models import EC2ContainerServiceBackend as Ecs
    from moto.ecs.models import Service
    from moto.ecs.responses import EC2ContainerServiceResponse as EcsResponse
    from moto.iam.access_control import PermissionResult
    from moto.moto_api import state_manager
    from moto.moto_server.werkzeug_app import DomainDispatcherApplication as Server
    from moto.s3.models import FakeBucket
except ImportError:
    pass  # another Python, without moto
else:
    from cloudwatch_cbor import with_cbor

    Server.__call__ = with_cbor(Server.__call__)
    if not hasattr(Scaling, "list_tags_for_resource"):
        Scaling.list_tags_for_resource = lambda self: '{"Tags": {}}'
    # moto ignores a bucket policy's conditions, so RequireTls would deny every object. The proxy in ../iam evaluates the policy.
    FakeBucket.get_permission = lambda self, action, resource: PermissionResult.NEUTRAL
    Service.availability_zone_rebalancing = "DISABLED"
    state_manager.set_transition("ecs::task", {"progression": "immediate"})  # tasks that are run end at once
    # It adds up the memory of containers, which those of Fargate need not have.
    Ecs._calculate_task_resource_requirements = staticmethod(lambda task: {"CPU": 0, "MEMORY": 0, "PORTS": [], "PORTS_UDP": []})

    def at_once(register):
        """A service that is registered gets as many tasks as it is to have at least, and no more than at most."""

        @functools.wraps(register)
        def registered(self, *resource, **settings):
            target = register(self, *resource, **settings)
            if target.service_namespace == "ecs":
                _, cluster, name = target.resource_id.split("/")
                (service,), _ = self.ecs_backend.describe_services(cluster, [name])
                count = min(max(service.desired_count, target.min_capacity), target.max_capacity)
                service.desired_count = service.running_count = count
            return target

        return registered

    def with_rollback(update):
        """A deployment of the image tag `unhealthy` is rolled back: the service keeps its task definition."""

        @functools.wraps(update)
        def updated(self, properties):
            arn = properties.get("task_definition")
            if arn and self.describe_task_definition(arn).container_definitions[0]["image"].endswith(":unhealthy"):
                del properties["task_definition"]
            return update(self, properties)

        return updated

    def list_service_deployments(self):
        """AWS provider 6 waits for the deployment whose revision has the ID of the service's primary deployment."""
        (service,), _ = self.ecs_backend.describe_services(self._get_param("cluster"), [self._get_param("service")])
        revision = service.deployments[0]["id"]
        arn = f"{service.arn.replace(':service/', ':service-deployment/')}/{revision.split('/')[-1]}"
        return json.dumps({"serviceDeployments": [{"serviceDeploymentArn": arn, "targetServiceRevisionArn": revision}]})

    EcsResponse.list_service_deployments = list_service_deployments
    EcsResponse.describe_service_deployments = lambda self: '{"serviceDeployments": [{"status": "SUCCESSFUL"}]}'
    Ecs.update_service = with_rollback(Ecs.update_service)
    Targets.register_scalable_target = at_once(Targets.register_scalable_target)
    # It wants a place from builds that get and leave everything by their pipeline, and writes times that the provider cannot read.
    codebuild._validate_required_params_source = lambda source: None
    codebuild._validate_required_params_artifacts = lambda artifacts: None
    CodePipeline.metadata = property(lambda self: {"pipelineArn": self._arn})
