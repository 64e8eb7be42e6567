"""Translates between the CBOR protocol, in which AWS provider 6 calls CloudWatch, and the JSON protocol, which moto implements."""

import functools
import gzip
import io
import json

from botocore.parsers import JSONParser, RpcV2CBORParser
from botocore.serialize import RpcV2CBORSerializer
from botocore.session import Session
from werkzeug.wrappers import Request, Response

SERVICE = "GraniteServiceVersion20100801"
PATH = f"/service/{SERVICE}/operation/"


@functools.cache
def service_model():
    return Session().get_service_model("cloudwatch")


def json_request(environ, operation):
    data = Request(environ).get_data()
    if environ.pop("HTTP_CONTENT_ENCODING", None) == "gzip":
        data = gzip.decompress(data)
    parameters = RpcV2CBORParser().parse_data_item(io.BufferedReader(io.BytesIO(data)))
    body = json.dumps(parameters, default=lambda time: time.timestamp()).encode()
    return environ | {
        "PATH_INFO": "/",
        "RAW_URI": "/",
        "HTTP_X_AMZ_TARGET": f"{SERVICE}.{operation}",
        "CONTENT_TYPE": "application/x-amz-json-1.0",
        "CONTENT_LENGTH": str(len(body)),
        "wsgi.input": io.BytesIO(body),
    }


def cbor_response(response, operation):
    serializer, body = RpcV2CBORSerializer(), bytearray()
    shape = service_model().operation_model(operation).output_shape
    if response.status_code != 200:
        error = {name: str(value) for name, value in json.loads(response.data).items()}
        serializer._serialize_data_item(body, error, service_model().shape_for("EntityAttributesMap"))  # any map of strings
    elif shape:
        result = JSONParser().parse({"body": response.data, "headers": {}, "status_code": 200}, shape)
        del result["ResponseMetadata"]
        serializer._serialize_data_item(body, result, shape)
    response.data = bytes(body)
    response.content_type = "application/cbor"
    response.headers["smithy-protocol"] = "rpc-v2-cbor"
    return response


def with_cbor(dispatch):
    """Wraps the __call__ method of moto's WSGI application."""

    def translated(self, environ, start_response):
        if not environ["PATH_INFO"].startswith(PATH):
            return dispatch(self, environ, start_response)
        operation = environ["PATH_INFO"].removeprefix(PATH)
        response = Response.from_app(functools.partial(dispatch, self), json_request(environ, operation))
        return cbor_response(response, operation)(environ, start_response)

    return translated
