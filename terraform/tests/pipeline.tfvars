# The deployment of pipeline.tftest.hcl
name = "delayline"
