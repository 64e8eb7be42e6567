# Compares the pipeline's variables with the deployment, so that a mistake shows when the pipeline is applied.
# build/plan repeats the comparison with each commit's files, and checks the state.

locals {
  var_file_path = "${path.module}/../${var.var_file}"
  deployment_name = try(
    provider::terraform::decode_tfvars(file(local.var_file_path)).name,
    jsondecode(file(local.var_file_path)).name,
    var.name, # the file sets no name, or only the repository has it
  )
}

# Only a warning, because this folder may be applied from another copy than the repository.
check "var_file" {
  assert {
    condition     = fileexists(local.var_file_path)
    error_message = "There is no terraform/${var.var_file} here. The pipeline fails unless its repository has that file. Set var_file to a path relative to terraform/."
  }
}
